using Ecom.Import.Mappings;
using Ecom.Import.Tables;

namespace Ecom.Lab.Evaluate;

/// <summary>Reads the "Online Retail" data set and other files with its columns, in any supported format.</summary>
internal static class OnlineRetailFile
{
    private static readonly Mapping _mapping = MappingFile.Presets.Single(mapping => mapping.Name == "online-retail");

    /// <param name="path">The file.</param>
    /// <param name="keepCase">
    /// Whether to preserve the case of stock codes. Published results distinguish 85123a from 85123A.
    /// </param>
    /// <exception cref="SetupException">The file is missing, not in the format, or a field cannot be read.</exception>
    public static List<RetailLine> Read(string path, bool keepCase = false)
    {
        var mapping = keepCase ? _mapping with { Capitals = new Dictionary<string, string>() } : _mapping;
        var lines = new List<RetailLine>();
        MappedTable[] tables =
        [
            .. from table in TableFile.Open(ByteSource.FromFile(path))
               let found = MappingDetector.Find(table, [mapping], _ => false)
               where found?.Mapping == mapping
               select new MappedTable(table, mapping, found!.Value.Row, 0),
        ];
        if (tables.Length == 0)
        {
            throw new SetupException($"{Path.GetFileName(path)}: columns as in Online Retail are needed: "
                + "InvoiceNo, StockCode, Description, Quantity, InvoiceDate, UnitPrice, CustomerID, Country.");
        }

        foreach (var table in tables)
        {
            var records = table.Read((line, reason) => throw Error(table, line, reason)).ToList();
            table.DecimalSeparator = table.Numbers.GetPoint(table.Table);
            table.Dates = table.Times.GetFormat(table.Table.Name);
            lines.EnsureCapacity(lines.Count + records.Count);
            lines.AddRange(records.Select(ToLine));
        }

        return lines.Count > 0 ? lines : throw new SetupException($"{path}: no lines after the header.");
    }

    private static RetailLine ToLine(Record row)
    {
        var errors = new RowErrors();
        var quantity = row.Number(Targets.Quantity, errors);
        var at = row.Time(Targets.Time, errors);
        var price = row.Number(Targets.Price, errors);
        var code = row[Targets.Product];
        if (errors.Found.Count > 0 || quantity is null || at is null || price is null || code is null
            || row.Key.Length == 0)
        {
            throw Error(row.Table, row.Line, errors.Found.Select(error => error.Reason).FirstOrDefault(
                "invoice, stock code, quantity, date and price are needed"));
        }

        return new RetailLine
        {
            InvoiceNo = row.Key,
            StockCode = code,
            Description = row[Targets.Name] ?? "",
            Quantity = (int)quantity.Value,
            InvoiceDate = at.Value.UtcDateTime,
            UnitPrice = price.Value,
            CustomerId = row[Targets.Customer] ?? "",
            Country = row[Targets.Country] ?? "",
        };
    }

    private static SetupException Error(MappedTable table, int line, string reason) =>
        new($"{table.Table.Name} line {line}: {reason}.");
}
