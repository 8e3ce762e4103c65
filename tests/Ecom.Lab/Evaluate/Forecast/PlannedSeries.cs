namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>A series with the planned values for each of its periods.</summary>
/// <param name="Periods">Numbers of the periods, ascending; some may be missing.</param>
/// <param name="Units">The units sold in each period, above 0.</param>
/// <param name="Planned">The columns that were known in advance.</param>
internal sealed record PlannedSeries(int[] Periods, double[] Units, IReadOnlyList<PlannedColumn> Planned)
{
    /// <summary>
    /// Returns the planned values of a period: the series' own, followed by the means of its competitors.
    /// </summary>
    public double[] GetPlan(int at) =>
        [.. Planned.Select(column => column.Values[at]), .. Planned.Select(column => column.GroupMeans[at])];

    /// <summary>Reads lines 'unique_id,…', whose other columns are named.</summary>
    /// <param name="file">The file, plain or gzipped.</param>
    /// <param name="time">Column of the period.</param>
    /// <param name="value">The column of units sold. Periods without sales are skipped.</param>
    /// <param name="planned">The columns known in advance. Those that are always positive are log-transformed.</param>
    /// <param name="within">The column that groups competing series, such as a store; null for none.</param>
    /// <exception cref="SetupException">The file is missing or has an invalid format.</exception>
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

/// <summary>A value that was known in advance, for each period of a series.</summary>
/// <param name="Values">The values of the series.</param>
/// <param name="GroupMeans">The mean over all competing series.</param>
internal sealed record PlannedColumn(double[] Values, double[] GroupMeans);
