using Ecom.Import.Mappings;
using Ecom.Import.Tables;

namespace Ecom.Import.Inference;

/// <summary>Decides which fields a column can hold. Each test is stricter than the one before it.</summary>
internal static class ColumnChoices
{
    private const int MinPhoneDigits = 6;
    private const int MaxStates = 30;
    private const int MaxUnits = 100_000;
    private const int MaxRowsPerOrder = 200;
    private const int MinRowsToVary = 10;

    private static readonly string[] _moneyTerms = NameTerms.SplitWords("price amount total tax discount net paid");
    private static readonly string[] _notIds =
        NameTerms.SplitWords("price amount total tax discount quantity status currency country region city other");

    /// <summary>Returns whether the values are of the type that a field needs.</summary>
    public static bool Fits(this SampledColumn column, string target) => target switch
    {
        _ when column.Filled.Length == 0 => !Targets.IsTime(target) && target != Targets.Event,
        Targets.Order => column.IsNumber || !column.IsFlag,
        Targets.Email => column.Filled.Any(CellValues.IsEmail),
        Targets.Currency => !column.IsNumber && column.Mostly(value => value.Length <= "euro".Length),
        Targets.Country or "region" or "city" => !column.IsNumber,
        Targets.Time when !column.Terms.Overlaps(["date", "time", "created", NameTerms.Unknown]) =>
            column.IsTime && !column.IsNumber,
        "phone" => column.Filled.Any(value => value.Count(char.IsAsciiDigit) >= MinPhoneDigits),
        "active" or "marketing" => column.IsFlag,
        "refunded" => column.IsNumber
            && (column.Terms.Overlaps(["amount", "total"]) || !column.Numbers.All(one => one is null or 0 or 1)),
        OptionalFields.Tax or OptionalFields.Shipping => column.IsNumber,
        _ when Targets.IsNumber(target) => column.IsNumber,
        _ when Targets.IsTime(target) => column.MayBeTime,
        _ => true,
    };

    /// <summary>Returns whether the values make sense in a field, so that the user may choose the column.</summary>
    public static bool Allows(this SampledColumn column, string target) =>
        column.Filled is not [] && column.Fits(target) && target switch
        {
            Targets.Quantity or Targets.Returned => column.Terms.Contains(Targets.Quantity)
                || (column.Numbers.Max() < MaxUnits && (target == Targets.Returned || !column.IsSparse)),
            Targets.DiscountPercent => column.Numbers.Max() <= 100,
            Targets.Currency => HasCurrencies(column) || column.Terms.Contains(Targets.Currency),
            Targets.Status or Targets.Type or "gender" => column.Distinct.Count <= MaxStates && HasWordsOrCodes(column),
            Targets.Cancelled => column.IsFlag || column.IsTime,
            Targets.Customer => MayIdentify(column) || column.Mostly(CellValues.IsEmail),
            Targets.Order => MayIdentify(column) && column.Distinct.Count * MaxRowsPerOrder >= column.Filled.Length,
            Targets.Email or "birthday" => true,
            _ when Targets.IsId(target) => MayIdentify(column),
            _ => Targets.IsNumber(target) || Targets.IsTime(target) || HasWordsOrCodes(column),
        };

    /// <summary>Returns whether the name and values make the column worth listing in a question.</summary>
    public static bool Suits(this SampledColumn column, string target) => column.Allows(target) && target switch
    {
        Targets.Quantity => column.Terms.Contains(Targets.Quantity) || column.MayBeCount
            || (column.IsUnknown && !column.Terms.Overlaps(_moneyTerms) && !column.Numbers.Contains(0)),
        _ when Targets.IsId(target) => column.Terms.Contains("id")
            || (!column.Terms.Overlaps(_notIds) && (column.Distinct.Count > 1 || column.Filled.Length < MinRowsToVary)),
        _ when Targets.IsMoney(target) => !column.IsLabel && column.Numbers.Any(one => one is not (null or 0)),
        _ => true,
    };

    private static bool HasCurrencies(SampledColumn column) =>
        column.Mostly(value => CurrencySign.IsCurrency(CurrencySign.Code(value)));

    private static bool HasWordsOrCodes(SampledColumn column) => column.IsNumber
        ? column.IsInteger && !column.Mostly(value => value is [.., '.' or ',', _, _])
        : !column.IsTime && !column.IsClock && !column.Mostly(CellValues.IsEmail);

    // Ids such as 10.25 and 2026-03-01 can only be told from amounts and dates by their name.
    private static bool MayIdentify(SampledColumn column) =>
        !(column.Terms.Overlaps([Targets.Currency, NameTerms.Unknown]) && HasCurrencies(column))
        && (column.Terms.Overlaps(["id", "sku"]) || (HasWordsOrCodes(column) && (column.IsNumber || !column.IsFlag)));
}
