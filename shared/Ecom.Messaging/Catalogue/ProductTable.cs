using System.Text.Json;
using Ecom.Storage.Postgres;

namespace Ecom.Messaging.Catalogue;

/// <summary>Writes a service's table <c>products</c>, in which the highest version of each product wins.</summary>
public static class ProductTable
{
    /// <summary>Returns the statement that saves rows, and the JSON for its parameter.</summary>
    /// <param name="rows">Distinct products. Each property is a column, such as ProductId and Version.</param>
    /// <param name="parameter">The parameter's name in the statement.</param>
    /// <param name="rules">The columns that are not simply copied.</param>
    public static (string Sql, string Json) Upsert<TRow>(
        IEnumerable<TRow> rows, string parameter = "@rows", params ProductColumn[] rules)
    {
        ProductColumn[] columns =
        [
            .. rules.UnionBy(
                typeof(TRow).GetProperties()
                    .Select(property => new ProductColumn(JsonNamingPolicy.SnakeCaseLower.ConvertName(property.Name))),
                column => column.Name),
        ];
        var updates = columns.Where(column => column.Name != "product_id")
            .Select(column => $"{column.Name} = {column.Updated ?? $"excluded.{column.Name}"}");

        // Rows are locked in key order, as in all writers.
        var sql = $"""
            insert into products ({string.Join(", ", columns.Select(column => column.Name))})
            select {string.Join(", ", columns.Select(column => column.Inserted ?? column.Name))}
            from json_populate_recordset(null::products, {parameter}::json) as sent
            order by product_id
            on conflict (product_id) do update set {string.Join(", ", updates)}
            where products.version < excluded.version
            """;
        return (sql, JsonRows.Serialize(rows));
    }
}

/// <summary>How a column of <c>products</c> gets its value.</summary>
/// <param name="Name">The column.</param>
/// <param name="Inserted">An SQL expression on the row <c>sent</c>. By default it is the row's own value.</param>
/// <param name="Updated">One on <c>products</c> and <c>excluded</c>. By default it is the inserted value.</param>
public sealed record ProductColumn(string Name, string? Inserted = null, string? Updated = null);
