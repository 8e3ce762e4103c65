namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>A series with what was planned for each of its periods.</summary>
/// <param name="Periods">Numbers of the periods, ascending; some may be missing.</param>
/// <param name="Units">What was sold in each, above 0.</param>
/// <param name="Planned">What was known beforehand.</param>
internal sealed record PlannedSeries(int[] Periods, double[] Units, IReadOnlyList<PlannedColumn> Planned)
{
    /// <summary>All that was planned for a period: its own columns, then those of what competes with it.</summary>
    public double[] PlanOf(int at) =>
        [.. Planned.Select(column => column.Values[at]), .. Planned.Select(column => column.OfOthers[at])];

    /// <summary>Reads lines 'unique_id,…', whose other columns are named.</summary>
    /// <param name="file">The file, plain or gzipped.</param>
    /// <param name="time">Column of the period.</param>
    /// <param name="value">Column of what was sold; periods without any are left out.</param>
    /// <param name="planned">Columns known beforehand; those above 0 throughout count by their logarithm.</param>
    /// <param name="within">Column of what series compete in, such as a store; null: with none.</param>
    /// <exception cref="SetupException">The file is missing or not in the form.</exception>
    public static IReadOnlyList<PlannedSeries> Read(
        FileInfo file, string time, string value, string[] planned, string? within)
    {
        var lines = SeriesFile.Columns(file, ["unique_id", within ?? "unique_id"], [time, value, .. planned])
            .Select(line => (Id: line.Texts[0], Place: line.Texts[1], Values: line.Numbers))
            .Where(line => line.Values[1] > 0)
            .ToArray();
        for (var column = 2; column < planned.Length + 2; column++)
        {
            if (lines.All(line => line.Values[column] > 0))
            {
                foreach (var (_, _, values) in lines)
                {
                    values[column] = Math.Log(values[column]);
                }
            }
        }

        var together = lines.GroupBy(line => (line.Place, line.Values[0])).ToDictionary(
            group => group.Key,
            group => planned.Index().Select(column => group.Average(line => line.Values[column.Index + 2])).ToArray());
        return
        [
            .. lines.GroupBy(line => line.Id).Select(one =>
            {
                var rows = one.OrderBy(line => line.Values[0]).ToArray();
                return new PlannedSeries(
                    [.. rows.Select(line => (int)line.Values[0])],
                    [.. rows.Select(line => line.Values[1])],
                    [
                        .. planned.Index().Select(column => new PlannedColumn(
                            [.. rows.Select(line => line.Values[column.Index + 2])],
                            [.. rows.Select(line => together[(line.Place, line.Values[0])][column.Index])])),
                    ]);
            }),
        ];
    }
}

/// <summary>Something that was known beforehand, in each period of a series.</summary>
/// <param name="Values">Of the series.</param>
/// <param name="OfOthers">Mean of all that compete with it.</param>
internal sealed record PlannedColumn(double[] Values, double[] OfOthers);
