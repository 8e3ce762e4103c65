using System.Text.Json;
using System.Text.Json.Nodes;
using Ecom.Contracts;
using Ecom.Shops;
using Ecom.Shops.Tables;

namespace Ecom.Ingestion.Cleaning;

/// <summary>Recalculates amounts that have already been parsed.</summary>
internal static class Amounts
{
    /// <summary>Returns a copy of a message in which every amount, at any depth, is replaced.</summary>
    public static T Replace<T>(T message, Func<Money, Money> replace)
        where T : notnull
    {
        var json = JsonSerializer.SerializeToNode(message, message.GetType());
        Visit(json);
        return (T)json.Deserialize(message.GetType())!;

        void Visit(JsonNode? node)
        {
            if (node is JsonObject amount && amount.ContainsKey(nameof(Money.BaseAmount)))
            {
                amount.ReplaceWith(JsonSerializer.SerializeToNode(replace(amount.Deserialize<Money>()!)));
                return;
            }

            JsonNode?[] children = node switch
            {
                JsonObject fields => [.. fields.Select(field => field.Value)],
                JsonArray items => [.. items],
                _ => [],
            };
            Array.ForEach(children, Visit);
        }
    }

    /// <summary>Reads the same number as an amount in another amount's currency, at that amount's rate.</summary>
    public static Money InCurrencyOf(this Money money, Money other)
    {
        var extraDigits = Currencies.MinorDigits(other.Currency) - Currencies.MinorDigits(money.Currency);
        return other.WithAmount((long)decimal.Round(money.Amount * Math.Pow(10, extraDigits ?? 0).ToDecimal()));
    }

    /// <summary>Returns another amount in the same currency, at the same rate.</summary>
    public static Money WithAmount(this Money money, long amount) => money with
    {
        Amount = amount,
        BaseAmount = money.Currency == money.BaseCurrency
            ? amount
            : (long)decimal.Round((decimal)amount * money.BaseAmount / Math.Max(1, money.Amount)),
    };
}
