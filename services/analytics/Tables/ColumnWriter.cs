using Npgsql;

namespace Ecom.Analytics.Tables;

/// <summary>Passes rows to <c>unnest</c>, one array for each column.</summary>
internal static class ColumnWriter
{
    public static NpgsqlParameter Column<TRow, TValue>(this TRow[] rows, Converter<TRow, TValue> select) =>
        new NpgsqlParameter<TValue[]> { TypedValue = Array.ConvertAll(rows, select) };
}
