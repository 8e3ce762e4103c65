using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Ingestion.Operations;

/// <summary>Compares a time zone with PostgreSQL's, because both the services and their queries use it.</summary>
internal sealed class TimeZoneReader(NpgsqlDataSource database, TimeProvider clock)
{
    private const int DaysEachWay = 366;

    // PostgreSQL takes these names for abbreviations, which have no summer time.
    private static readonly Dictionary<string, string> _cities = new(StringComparer.OrdinalIgnoreCase)
    {
        ["CET"] = "Europe/Brussels",
        ["MET"] = "Europe/Brussels",
        ["EET"] = "Europe/Athens",
        ["WET"] = "Europe/Lisbon",
    };

    /// <summary>Returns why a zone that .NET knows cannot be used and what to write instead, or null.</summary>
    public async Task<string?> FindProblemAsync(string name, CancellationToken cancellation)
    {
        var zone = TimeZoneInfo.FindSystemTimeZoneById(name);
        if (zone.Id != name && zone.Id != TimeZoneInfo.Utc.Id)
        {
            // .NET ignores case only for zones that it has already loaded, so a service would fail at its next start.
            return $"The name of a time zone is case-sensitive. Write {zone.Id} instead.";
        }

        if (await CompareAsync(zone, cancellation) is not { } problem)
        {
            return null;
        }

        var alternatives = TimeZoneInfo.GetSystemTimeZones(skipSorting: true)
            .Where(other => _cities.TryGetValue(name, out var city) ? other.Id == city : other.HasSameRules(zone));
        foreach (var other in alternatives)
        {
            if (await CompareAsync(other, cancellation) is null)
            {
                return $"{problem} Write {other.Id} instead.";
            }
        }

        return $"{problem} Write the current name of a city, such as Europe/Berlin. If the name is right, update the "
            + "time zones (package tzdata) of PostgreSQL and of Ecom.";
    }

    private async Task<string?> CompareAsync(TimeZoneInfo zone, CancellationToken cancellation)
    {
        const string Sql = "select instant at time zone @Id from unnest(@instants) instant order by instant";

        var today = clock.GetUtcNow().UtcDateTime.Date;
        var instants = Enumerable.Range(-DaysEachWay, 2 * DaysEachWay).Select(day => today.AddDays(day)).ToArray();
        try
        {
            var local = await database.QueryAsync<DateTime>(Sql, new { zone.Id, instants }, cancellation);
            return local.SequenceEqual(instants.Select(instant => TimeZoneInfo.ConvertTimeFromUtc(instant, zone)))
                ? null
                : $"PostgreSQL reads \"{zone.Id}\" with other offsets or another summer time than Ecom, so orders "
                    + "would count on different days.";
        }
        catch (PostgresException unknown) when (unknown.SqlState == PostgresErrorCodes.InvalidParameterValue)
        {
            return $"PostgreSQL does not know the time zone \"{zone.Id}\".";
        }
    }
}
