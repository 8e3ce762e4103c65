using Ecom.Import.Tables;

namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>A series whose end is to be forecast.</summary>
/// <param name="History">The training values.</param>
/// <param name="Future">The held-out values.</param>
/// <param name="Season">Periods of a season; 1 is none.</param>
internal sealed record HeldOutSeries(double[] History, double[] Future, int Season);

/// <summary>Reads series in the long form, a header and lines <c>unique_id,t,y</c>, plain or gzipped.</summary>
internal static class SeriesFile
{
    /// <summary>
    /// Reads the training and test files of a competition, with each series' season length in the column <c>freq</c>.
    /// </summary>
    /// <param name="train">The training file.</param>
    /// <param name="test">The test file.</param>
    /// <param name="info">Lines <c>unique_id,…,freq</c>; null: all have <paramref name="season"/>.</param>
    /// <param name="season">Periods of a season.</param>
    /// <exception cref="SetupException">A file is missing or invalid, or a series has no history.</exception>
    public static IReadOnlyList<HeldOutSeries> Read(FileInfo train, FileInfo test, FileInfo? info, int season)
    {
        var known = Read(train);
        var seasons = info is null ? null : Columns(info, ["unique_id"], ["freq"])
            .ToDictionary(row => row.Texts[0], row => ToInteger(info, row.Line, row.Numbers[0]));
        return [.. Read(test).Select(series => new HeldOutSeries(
            known.GetValueOrDefault(series.Key)
                ?? throw new SetupException($"{train.Name} has no series {series.Key}, which is in {test.Name}."),
            series.Value,
            seasons is null ? season
                : seasons.TryGetValue(series.Key, out var own) ? own
                : throw new SetupException($"{info!.Name} has no series {series.Key}, which is in {test.Name}.")))];
    }

    /// <summary>Reads series and holds out their last periods. Series that are too short are skipped.</summary>
    /// <exception cref="SetupException">
    /// The file is missing or invalid, or no series is longer than the horizon.
    /// </exception>
    public static IReadOnlyList<HeldOutSeries> Read(FileInfo all, int horizon, int season)
    {
        HeldOutSeries[] series =
        [
            .. Read(all).Values.Where(values => values.Length > horizon)
                .Select(values => new HeldOutSeries(values[..^horizon], values[^horizon..], season)),
        ];
        return series.Length > 0 ? series
            : throw new SetupException($"{all.Name} has no series longer than the {horizon} periods of --horizon.");
    }

    private static Dictionary<string, double[]> Read(FileInfo file) =>
        Columns(file, ["unique_id"], ["t", "y"])
            .GroupBy(row => row.Texts[0])
            .ToDictionary(
                series => series.Key,
                series => series.OrderBy(row => row.Numbers[0]).Select(row => row.Numbers[1]).ToArray());

    /// <summary>Named columns of texts and of finite numbers, with the line of each row.</summary>
    /// <exception cref="SetupException">A column is missing, or a field is not a number.</exception>
    public static List<(int Line, string[] Texts, double[] Numbers)> Columns(
        FileInfo file, string[] texts, string[] numbers)
    {
        string[] names = [.. texts, .. numbers];
        var lines = new List<(int Line, string[] Fields)>();
        var formats = new NumberReadings();
        using var rows = NamedColumns.Open(file.FullName, names);
        while (rows.Read())
        {
            lines.Add((rows.Line, [.. names.Select((_, column) => rows[column].ToString())]));
            Array.ForEach(lines[^1].Fields[texts.Length..], field => formats.Observe(field));
        }

        var point = lines.Count > 0 ? formats.GetPoint(rows.Table) : throw new SetupException(
            $"{file.Name}: the first line must name the columns {string.Join(", ", names)}, with lines below.");
        return lines.ConvertAll(row => (row.Line, row.Fields[..texts.Length],
            Array.ConvertAll(row.Fields[texts.Length..], field => Number(row.Line, field))));

        double Number(int line, string text) => DataFormats.ReadDouble(text, point)
            ?? throw new SetupException($"{file.Name} line {line}: '{text}' is not a number.");
    }

    private static int ToInteger(FileInfo file, int line, double periods) =>
        double.IsInteger(periods) && periods is > 0 and <= int.MaxValue
            ? (int)periods
            : throw new SetupException($"{file.Name} line {line}: '{periods}' is not a number of periods.");
}
