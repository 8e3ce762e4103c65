using System.Globalization;
using Ecom.Profiling.Conditions;
using Ecom.Rules.Checking;
using Ecom.Rules.Evaluation;
using Npgsql;

namespace Ecom.Profiling.Audiences;

/// <summary>
/// Reads only the customer fields that conditions use, from <c>profiles</c> (as <c>p</c>) and, if needed, from
/// <c>customer_segments</c> and <c>predictions</c>.
/// </summary>
internal sealed class CustomerValueReader
{
    private readonly (CustomerField Field, int Slot)[] _read;
    private readonly FeatureSchema _schema;
    private readonly bool _forAll;

    /// <param name="fields">All available fields.</param>
    /// <param name="names">The names of the fields to read.</param>
    /// <param name="forAll">Whether all customers are read, so that joins are cheaper than lookups.</param>
    public CustomerValueReader(CustomerFields fields, IEnumerable<string> names, bool forAll = false)
    {
        _forAll = forAll;
        _schema = fields.Language.Schema;
        var wanted = names.ToHashSet();
        _read =
        [
            .. fields.All.Where(field => wanted.Contains(field.Name))
                .Select(field => (field, _schema.Find(field.Name)!.Value.Slot)),
        ];
        Columns = string.Concat(_read.Select((one, at) => $", {GetColumn(one.Field, at)}"));
        var needsSegments = _read.Any(one => one.Field.Sql.StartsWith("g.", StringComparison.Ordinal));
        var needsPredictions = _read.Any(one => one.Field.IsPredicted);
        var totalJoins = _read.Select((one, at) => forAll && one.Field.SetSql is { } set
            ? $" left join ({Bind(set, at)}) t{at} on t{at}.customer_id = p.customer_id" : "");
        Joins = (needsSegments ? "left join customer_segments g on g.customer_id = p.customer_id " : "")
            + (needsPredictions ? "left join predictions s on s.customer_id = p.customer_id" : "")
            + string.Concat(totalJoins);
    }

    /// <summary>The fields that read events or the cart.</summary>
    public IEnumerable<CustomerField> EventFields =>
        _read.Select(one => one.Field).Where(one => one.Events is not null);

    /// <summary>Whether the joins compute totals, which is too slow to do twice.</summary>
    public bool HasTotals => _read.Any(one => one.Field.SetSql is not null);

    /// <summary>The select list, with a comma before each column.</summary>
    public string Columns { get; }

    /// <summary>The joins that <c>p</c> needs for the columns.</summary>
    public string Joins { get; }

    /// <summary>
    /// Returns the SQL for a field's value as <see cref="Read"/> would return it. <c>@hour</c> is the current full
    /// hour.
    /// </summary>
    /// <returns>Null if the value cannot be computed in SQL.</returns>
    public string? GetSql(string name)
    {
        var at = Array.FindIndex(_read, one => one.Field.Name == name);
        var column = at < 0 ? null : GetColumn(_read[at].Field, at);
        return column is null ? null : _read[at].Field.Form switch
        {
            FieldForm.NumberInText => null,
            FieldForm.DaysSince => $"case when {column} is not null then greatest(0, "
                + $"floor(date_part('epoch', @hour - {column}) / 86400)) end",
            _ => $"({column})",
        };
    }

    /// <summary>Creates an empty vector that can be reused for every row.</summary>
    public (double[] Numbers, string?[] Texts) CreateVector()
    {
        var numbers = new double[_schema.NumberCount];
        Array.Fill(numbers, double.NaN);
        return (numbers, new string?[_schema.TextCount]);
    }

    /// <summary>Adds the parameters that the columns use.</summary>
    public void AddParameters(NpgsqlCommand command, DateTimeOffset time, TimeZoneInfo zone)
    {
        command.Parameters.Add(new NpgsqlParameter<DateTime>("clock", time.UtcDateTime));
        command.Parameters.Add(new NpgsqlParameter<DateTime>("hour", ToHour(time)));
        command.Parameters.Add(new NpgsqlParameter<string>("zone", zone.Id));
        command.Parameters.AddRange(_read.SelectMany((one, at) => one.Field.Texts.Select(
            (text, index) => new NpgsqlParameter<string>($"{ParameterName(at)}_{index}", text))).ToArray());
        foreach (var (at, (field, _)) in _read.Index().Where(one => one.Item.Field.Argument is not null))
        {
            command.Parameters.Add(new NpgsqlParameter<string>(ParameterName(at), field.Argument!));
        }
    }

    /// <summary>Reads a row.</summary>
    /// <param name="row">The row.</param>
    /// <param name="first">The ordinal of the first of <see cref="Columns"/>.</param>
    /// <param name="time">The time of the evaluation. Days are counted up to its full hour.</param>
    /// <param name="vector">The vector that receives the values.</param>
    public FeatureVector Read(
        NpgsqlDataReader row, int first, DateTimeOffset time, (double[] Numbers, string?[] Texts) vector)
    {
        for (var at = 0; at < _read.Length; at++)
        {
            var (field, slot) = _read[at];
            var isKnown = !row.IsDBNull(first + at);
            if (field.Form == FieldForm.Text)
            {
                vector.Texts[slot] = isKnown ? row.GetString(first + at) : null;
                continue;
            }

            vector.Numbers[slot] = !isKnown ? double.NaN : field.Form switch
            {
                // An event after the full hour is 0 days old.
                FieldForm.DaysSince => Math.Max(0, (ToHour(time) - row.GetDateTime(first + at)).Days),
                FieldForm.NumberInText => double.TryParse(
                    row.GetString(first + at), NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
                        ? number : double.NaN,
                _ => row.GetDouble(first + at),
            };
        }

        return new FeatureVector(vector.Numbers, vector.Texts);
    }

    private string GetColumn(CustomerField field, int at)
    {
        var value = !_forAll || field.SetSql is null ? Bind(field.Sql, at)
            : field.IsAlwaysKnown ? $"coalesce(t{at}.value, 0)" : $"t{at}.value";
        return field.Form switch
        {
            FieldForm.Number => $"({value})::float8",
            _ => value,
        };
    }

    private static DateTime ToHour(DateTimeOffset time) =>
        time.UtcDateTime.AddTicks(-(time.UtcTicks % TimeSpan.TicksPerHour));

    private static string Bind(string sql, int at) =>
        sql.Replace("{0}", $"@{ParameterName(at)}", StringComparison.Ordinal);

    private static string ParameterName(int at) => $"of{at}";
}
