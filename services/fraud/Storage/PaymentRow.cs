using System.Text.Json;
using Ecom.Contracts;
using Ecom.Contracts.Payments;

namespace Ecom.Fraud.Storage;

/// <summary>What a stored decision says of its payment.</summary>
internal sealed record PaymentRow
{
    public required string PaymentId { get; init; }

    public required string? CustomerId { get; init; }

    public required string? AnonymousId { get; init; }

    public required string? CardHash { get; init; }

    public required string? DeviceId { get; init; }

    public required string? IpHash { get; init; }

    public required long BaseAmount { get; init; }

    public required string BaseCurrency { get; init; }

    public required DateTimeOffset AttemptedAt { get; init; }

    public required bool? Succeeded { get; init; }

    public required string Texts { get; init; }

    public PaymentAttempted ToPayment()
    {
        var texts = JsonSerializer.Deserialize<Dictionary<string, string>>(Texts)!;
        return new PaymentAttempted
        {
            EventId = Guid.Empty,
            PaymentId = PaymentId,
            CustomerId = CustomerId,
            AnonymousId = AnonymousId,
            CardHash = CardHash,
            CardCountry = texts.GetValueOrDefault("card_country"),
            EmailHash = texts.GetValueOrDefault("email"),
            EmailDomain = texts.GetValueOrDefault("email_domain"),
            BillingCountry = texts.GetValueOrDefault("billing_country"),
            ShippingCountry = texts.GetValueOrDefault("shipping_country"),
            BillingAddressHash = texts.GetValueOrDefault("billing_address"),
            ShippingAddressHash = texts.GetValueOrDefault("shipping_address"),
            TerminalId = texts.GetValueOrDefault("terminal"),
            CardBin = texts.GetValueOrDefault("card_bin"),
            CardFunding = texts.GetValueOrDefault("card_funding"),
            AddressCheck = texts.GetValueOrDefault("address_check"),
            CodeCheck = texts.GetValueOrDefault("code_check"),
            Authentication = texts.GetValueOrDefault("authentication"),
            Amount = new Money
            {
                Amount = BaseAmount,
                Currency = BaseCurrency,
                BaseAmount = BaseAmount,
                BaseCurrency = BaseCurrency,
            },
            Succeeded = Succeeded,
            Source = new Source
            {
                DeviceId = DeviceId,
                IpHash = IpHash,
                IpNetworkHash = texts.GetValueOrDefault("ip_network"),
                IpCountry = texts.GetValueOrDefault("ip_country"),
            },
            AttemptedAt = AttemptedAt,
            ReceivedAt = AttemptedAt,
            PartitionKey = CustomerId ?? AnonymousId ?? PaymentId,
        };
    }
}
