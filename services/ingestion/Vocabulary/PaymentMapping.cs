using Ecom.Contracts.Payments;
using Ecom.Ingestion.Envelopes;
using Ecom.ServiceDefaults.Cleaning;
using Ecom.ServiceDefaults.Privacy;

namespace Ecom.Ingestion.Vocabulary;

/// <summary>
/// Maps attempted and disputed payments. Card numbers and e-mail addresses are hashed as they are read.
/// </summary>
internal sealed class PaymentMapping(MoneyReader money, OrderLines orderLines, PersonalData personal)
{
    public Mapped Attempted(Envelope envelope)
    {
        var properties = envelope.Properties;
        var paymentId = properties.RequiredId("payment_id", Reasons.PaymentIdMissing);
        if (money.Currency(properties, envelope.OccurredAt) is not { } currency
            || money.Required(properties, "amount", currency, positive: true) is not { } amount)
        {
            return new Mapped(nameof(PaymentAttempted), null);
        }

        var describing = properties.Describing;
        var email = describing.Known("email", personal.Email(describing.Text("email")), Reasons.EmailInvalid);
        var number = describing.Known(
            "card_number", personal.CardNumber(describing.Text("card_number")), Reasons.CardNumberInvalid);
        var card = number ?? describing.Known(
            "card_fingerprint", personal.Card(describing.Identifying("card_fingerprint")), Reasons.CardNumberInvalid);
        var goods = orderLines.Goods(properties, currency);
        var attempted = new PaymentAttempted
        {
            EventId = envelope.EventId,
            PaymentId = paymentId,
            OrderId = properties.Id("order_id"),
            CustomerId = envelope.CustomerId,
            AnonymousId = envelope.AnonymousId,
            Amount = amount,
            CardHash = card?.Hash,
            CardScheme = describing.Description("card_scheme")?.ToLowerInvariant() ?? card?.Derived,
            CardCountry = describing.Country("card_country"),
            EmailDomain = email?.Derived,
            EmailHash = email?.Hash,
            BillingCountry = describing.Country("billing_country"),
            ShippingCountry = describing.Country("shipping_country"),
            BillingAddressHash = AddressHash(describing, "billing_address"),
            ShippingAddressHash = AddressHash(describing, "shipping_address"),
            TerminalId = describing.Id("terminal_id") ?? describing.Id("merchant_id"),
            CardBin = Checked(describing, "card_bin", PaymentChecks.Bin)
                ?? PaymentChecks.BinOf(describing.Text("card_number")),
            CardFunding = Checked(describing, "card_funding", PaymentChecks.Funding),
            AddressCheck = Checked(describing, "avs_result", PaymentChecks.Address),
            CodeCheck = Checked(describing, "cvc_result", PaymentChecks.Code),
            Authentication = Checked(describing, "three_ds_result", PaymentChecks.Authentication),
            Goods = goods.Lines,
            GiftCards = describing.Lacks("gift_card_amount")
                ? goods.GiftCards
                : money.Required(describing, "gift_card_amount", currency, positive: false),
            Succeeded = properties.Flag("succeeded"),
            Source = envelope.Source,
            AttemptedAt = envelope.OccurredAt,
            ReceivedAt = envelope.Receipt.ReceivedAt,
            Backfill = envelope.Backfill,
            PartitionKey = envelope.CustomerId ?? card?.Hash ?? paymentId,
            TraceParent = envelope.Receipt.TraceParent,
        };
        return new Mapped(nameof(PaymentAttempted), attempted) { BusinessId = paymentId };
    }

    private static string? Checked(Fields properties, string name, Func<string?, string?> read) =>
        properties.Known(name, read(properties.Text(name)), Reasons.ValueUnknown);

    public static Mapped Disputed(Envelope envelope)
    {
        var paymentId = envelope.Properties.RequiredId("payment_id", Reasons.PaymentIdMissing);
        var reason = envelope.Properties.Describing.Description("reason");
        return new Mapped(nameof(PaymentDisputed), new PaymentDisputed
        {
            EventId = envelope.EventId,
            PaymentId = paymentId,
            Reason = reason,
            DisputedAt = envelope.OccurredAt,
            ReceivedAt = envelope.Receipt.ReceivedAt,
            Backfill = envelope.Backfill,
            PartitionKey = paymentId,
            TraceParent = envelope.Receipt.TraceParent,
        })
        {
            // An inquiry that becomes a chargeback has a different reason, so it is not a duplicate.
            BusinessId = reason is null ? paymentId : $"{paymentId}\n{reason}",
        };
    }

    // An address sent in parts is not hashed, because senders name the parts in too many ways.
    private string? AddressHash(Fields properties, string name) => personal.Address(properties.Identifying(name))?.Hash;
}
