using Ecom.Contracts.Payments;
using Ecom.Shops.Privacy;

namespace Ecom.Fraud.Payments;

/// <summary>Combines what different systems know about one payment.</summary>
internal static class PaymentEvidence
{
    /// <summary>Fills a payment's gaps from another report. The bank's results are recorded separately.</summary>
    public static PaymentAttempted Merge(PaymentAttempted known, PaymentAttempted report)
    {
        // Only the checkout and the shop know who signed in.
        var isSignedIn = report is { CustomerId: not null, IsGuest: false, ReportedBy: not "provider" };
        var buyer = isSignedIn && (known.CustomerId is null || known.IsGuest || known.ReportedBy == "provider")
            ? report
            : known;

        // Systems spell addresses differently, so the two that rules compare come from the same report.
        var shipping = known.ShippingAddressHash is null && report.ShippingAddressHash is not null ? report : known;
        var billing = new[] { shipping, known, report }.FirstOrDefault(one => one.BillingAddressHash is not null);
        var email = known.EmailHash is null ? report : known;
        var network = (known.Source.IpHash is null && report.Source.IpHash is not null ? report : known).Source;
        return known with
        {
            CustomerId = buyer.CustomerId,
            IsGuest = buyer.IsGuest,
            AnonymousId = known.ReportedBy == "provider" ? report.AnonymousId ?? known.AnonymousId : known.AnonymousId,
            CardHash = PersonalData.IsWeakCard(known.CardHash)
                ? report.CardHash ?? known.CardHash
                : known.CardHash ?? report.CardHash,
            CardScheme = known.CardScheme ?? report.CardScheme,
            CardCountry = known.CardCountry ?? report.CardCountry,
            CardBin = known.CardBin ?? report.CardBin,
            CardFunding = known.CardFunding ?? report.CardFunding,
            Method = known.Method ?? report.Method,
            Wallet = known.Wallet ?? report.Wallet,
            EmailHash = email.EmailHash,
            EmailDomain = email.EmailDomain ?? known.EmailDomain,
            MailboxHash = email.MailboxHash,
            EmailIsDisposable = email.EmailIsDisposable,
            PhoneHash = known.PhoneHash ?? report.PhoneHash,
            BillingCountry = known.BillingCountry ?? report.BillingCountry,
            BillingAddressHash = billing?.BillingAddressHash,
            NormalizedBillingAddressHash = billing?.NormalizedBillingAddressHash,
            ShippingCountry = known.ShippingCountry ?? report.ShippingCountry,
            ShippingAddressHash = shipping.ShippingAddressHash,
            NormalizedShippingAddressHash = shipping.NormalizedShippingAddressHash,
            TerminalId = known.TerminalId ?? report.TerminalId,
            Goods = report.Goods,
            GiftCards = known.GiftCards ?? report.GiftCards,
            Fields = report.Fields,
            IpIsProxy = known.Source.IpHash is null ? report.IpIsProxy : null,
            Source = network with
            {
                DeviceId = known.Source.DeviceId ?? report.Source.DeviceId,
                IpCountry = known.Source.IpCountry ?? report.Source.IpCountry,
            },
            Backfill = report.Backfill,
        };
    }
}
