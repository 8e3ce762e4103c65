using Ecom.Contracts.Payments;
using Ecom.Ingestion.Envelopes;
using Ecom.Shops.Cleaning;
using Ecom.Shops.Privacy;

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
        if (money.CurrencyOrWait(properties, envelope.OccurredAt) is not { } currency
            || money.Required(properties, "amount", currency, positive: true) is not { } amount)
        {
            return new Mapped(nameof(PaymentAttempted), null);
        }

        var lenient = properties.Lenient;
        var email = lenient.Known("email", personal.Email(lenient.Text("email")), Reasons.EmailInvalid);
        var number = lenient.Known(
            "card_number", personal.CardNumber(lenient.Text("card_number")), Reasons.CardNumberInvalid);
        var card = number ?? lenient.Known(
            "card_fingerprint", personal.Card(lenient.Identifying("card_fingerprint")), Reasons.CardNumberInvalid);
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
            CardScheme = lenient.Description("card_scheme")?.ToLowerInvariant() ?? card?.Derived,
            CardCountry = lenient.Country("card_country"),
            EmailDomain = email?.Derived,
            EmailHash = email?.Hash,
            BillingCountry = lenient.Country("billing_country"),
            ShippingCountry = lenient.Country("shipping_country"),
            BillingAddressHash = AddressHash(lenient, "billing_address"),
            ShippingAddressHash = AddressHash(lenient, "shipping_address"),
            TerminalId = lenient.Id("terminal_id") ?? lenient.Id("merchant_id"),
            CardBin = Checked(lenient, "card_bin", PaymentChecks.Bin)
                ?? PaymentChecks.ExtractBin(lenient.Text("card_number")),
            CardFunding = Checked(lenient, "card_funding", PaymentChecks.Funding),
            AddressCheck = Checked(lenient, "avs_result", PaymentChecks.Address),
            CodeCheck = Checked(lenient, "cvc_result", PaymentChecks.Code),
            Authentication = Checked(lenient, "three_ds_result", PaymentChecks.Authentication),
            Goods = goods.Lines,
            GiftCards = lenient.IsMissing("gift_card_amount")
                ? goods.GiftCards
                : money.Required(lenient, "gift_card_amount", currency, positive: false),
            Fields = PaymentFields.Read(lenient.Value("fields"), personal, (path, problem) =>
                lenient.Fail(Reasons.PropertyNotKept, path, problem)),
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
        var reason = envelope.Properties.Lenient.Description("reason");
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
