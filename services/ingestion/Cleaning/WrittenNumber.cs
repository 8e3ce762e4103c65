using Ecom.Import.Tables;

namespace Ecom.Ingestion.Cleaning;

/// <summary>Parses numbers in text, both plain ("1234.50") and in clear local formats ("1,234.50", "12,5").</summary>
internal static class WrittenNumber
{
    /// <summary>Returns null for a text with a currency, and for 1,250, whose comma has two meanings.</summary>
    public static decimal? Read(string? text) => (NumberText.Read(text, '.'), NumberText.Read(text, ',')) switch
    {
        (not null, not null) when text!.Contains(',') => null,
        var (withPoint, withComma) => NumberText.FindUnit(text).IsEmpty ? withPoint ?? withComma : null,
    };
}
