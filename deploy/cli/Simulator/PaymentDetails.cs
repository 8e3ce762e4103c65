using System.Text.Json;

namespace Ecom.Cli.Simulator;

/// <summary>Adds card ranges, addresses, phone numbers, bank checks and the shop's own fields to payments.</summary>
/// <remarks>It uses separate random streams, so it does not affect visits or purchases.</remarks>
internal static class PaymentDetails
{
    private const double ChallengeShare = 0.35;

    private static readonly string[] _countries = ["US", "US", "LT", "LT", "NL", "ES", "RO", "TR", "BR", "IN"];

    /// <summary>Gives some customers a foreign card, a gift card, or a new device, connection or address.</summary>
    public static Payer Vary(Payer payer, Device device, string orderId)
    {
        var (card, order) = (new RandomStream(0, "issuer" + payer.Card.Fingerprint), new RandomStream(0, orderId));
        if (card.Chance(0.07))
        {
            var country = card.Pick(_countries);
            payer = payer with
            {
                Card = payer.Card with { Country = country },
                BillingCountry = card.Chance(0.3) ? country : payer.BillingCountry,
            };
        }

        // Most connections change their address often. This range is reserved, so it belongs to no one.
        var ip = $"240.{order.Int(0, 256)}.{order.Int(0, 256)}.{order.Int(1, 255)}";
        device = order.Chance(0.04) ? device with { Ip = ip, IpCountry = order.Pick(_countries) }
            : order.Chance(0.4) ? device with { Ip = ip } : device;
        return payer with
        {
            Device = order.Chance(0.15) ? device with { DeviceId = $"d-{order.Hex(10)}" } : device,
            Recipient = order.Uniform() switch { < 0.03 => "store", < 0.12 => orderId, _ => null },
            BuysGiftCards = payer.BuysGiftCards || order.Chance(0.03),
        };
    }

    /// <summary>Writes the payer's card, addresses and contact details.</summary>
    public static void WritePayer(Utf8JsonWriter json, Payer payer, Customer customer)
    {
        var card = payer.Card;
        var range = CardRange.Draw(
            new RandomStream(0, payer.RangeOf ?? card.Fingerprint), card.Country, scheme: card.Scheme);
        var home = payer.Cardholder ?? customer.Household ?? customer.Email;
        json.WriteString("card_fingerprint", card.Fingerprint);
        json.WriteString("card_scheme", card.Scheme);
        json.WriteString("card_country", card.Country);
        json.WriteString("card_bin", range.Bin);
        json.WriteString("card_funding", range.Funding);
        json.WriteString("billing_country", payer.BillingCountry);
        json.WriteString("billing_address", Contacts.GetAddress(home, payer.BillingCountry));
        json.WriteString("shipping_country", payer.ShippingCountry);
        json.WriteString("shipping_address", Contacts.GetAddress(payer.Recipient ?? home, payer.ShippingCountry));
        json.WriteString("email", payer.Email);
        if (new RandomStream(0, "phone" + customer.Email).Chance(0.7))
        {
            json.WriteString("phone", $"+447{new RandomStream(0, customer.Email).Int(100_000_000, 1_000_000_000)}");
        }
    }

    /// <summary>Writes checks that fit the payment's outcome, and the shop's fields.</summary>
    public static void WriteChecks(Utf8JsonWriter json, Visit visit, Payer payer, bool succeeded, string? coupon)
    {
        var random = new RandomStream(0, visit.SessionId + payer.Card.Fingerprint);
        var isMobile = visit.Device.UserAgent.Contains("Mobile", StringComparison.Ordinal);
        var channel = isMobile && random.Chance(0.5) ? "app" : "web";
        BankResponse bank;
        do
        {
            var (plain, challenged) = payer.Odds.Draw(random, payer.Card.Country);
            bank = random.Chance(ChallengeShare) ? challenged : plain;
        }
        while (bank.Succeeded != succeeded);

        json.WriteBoolean("succeeded", succeeded);
        json.WriteString("avs_result", bank.AvsResult);
        json.WriteString("cvc_result", bank.CvcResult);
        if (bank.ThreeDsResult is not null)
        {
            json.WriteString("three_ds_result", bank.ThreeDsResult);
        }

        json.WriteStartObject("fields");
        json.WriteString("channel", channel);
        if (coupon is not null)
        {
            json.WriteString("coupon", coupon);
        }

        json.WriteEndObject();
    }
}
