using Ecom.Contracts;

namespace Ecom.Fraud.Payments;

/// <summary>Creates amounts that are known only in the base currency.</summary>
internal static class BaseMoney
{
    public static Money From(long amount, string currency) =>
        new() { Amount = amount, Currency = currency, BaseAmount = amount, BaseCurrency = currency };
}
