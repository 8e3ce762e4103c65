using System.Text.RegularExpressions;
using Ecom.Cli.Infrastructure;

namespace Ecom.Cli.Services;

/// <summary>
/// The service settings in the command's environment, such as <c>Ingestion__BaseCurrency</c>. A setting that is not
/// repeated keeps its value while its service is running.
/// </summary>
/// <remarks>
/// Only names are written to disk, for a value may be a secret; the values of a running service are in its own
/// environment. Retention and the shop's description are exceptions: falling back to their defaults after a reboot
/// would delete history, or mix amounts in two currencies.
/// </remarks>
internal sealed partial class GivenSettings
{
    public const string RetentionFile = "config/retention.json";
    public const string ShopFile = "config/shop-variables.json";

    private const string File = "settings.json";
    private const string Telemetry = "OTEL_";

    private readonly InstanceDirectory _instance;
    private readonly IReadOnlyDictionary<string, string> _given;
    private readonly SortedDictionary<string, string[]>? _before;
    private readonly Dictionary<string, string> _kept;

    /// <param name="instance">Stores the names of the provided settings.</param>
    /// <param name="environment">The environment of the command.</param>
    /// <param name="known">Returns the settings that the services support. It is called only when needed.</param>
    /// <exception cref="SetupException">
    /// A provided setting is unknown. The message suggests the nearest one.
    /// </exception>
    public GivenSettings(
        InstanceDirectory instance, IReadOnlyDictionary<string, string> environment, Func<KnownSettings> known)
    {
        _instance = instance;
        _before = instance.Load<SortedDictionary<string, string[]>>(File);
        var settings = new Lazy<KnownSettings>(known);
        _given = environment
            .Where(variable => variable.Key.StartsWith(Telemetry, StringComparison.Ordinal)
                || ServiceEnvironment.IsAddress(variable.Key)
                || (GetSection(variable.Key) is { } section && settings.Value.MatchesSection(section)))
            .ToDictionary();
        _kept = LoadShop(instance).Where(kept => !_given.Keys.Any(given => Replaces(given, kept.Key)))
            .Concat(LoadRetention(instance)).ToDictionary();
        var unknown = _given.Keys
            .Where(name => GetSection(name) is not null && !ServiceEnvironment.IsAddress(name))
            .Select(name => (Name: name, Correct: settings.Value.Suggest(name)))
            .Where(setting => setting.Correct is not null)
            .Select(setting => $"{setting.Name} is not a setting of a service. The nearest one is {setting.Correct}.")
            .ToArray();
        if (unknown.Length > 0)
        {
            throw new SetupException(string.Join('\n', unknown) + "\nNothing was changed.");
        }
    }

    /// <summary>The settings kept from an earlier start and not provided again, as <c>name=value</c>.</summary>
    public IEnumerable<string> Kept => _kept
        .ExceptBy(_given.Keys, setting => setting.Key, StringComparer.OrdinalIgnoreCase)
        .Select(setting => $"{setting.Key}={setting.Value}");

    /// <summary>Returns the stored retention settings of an instance.</summary>
    public static Dictionary<string, string> LoadRetention(InstanceDirectory instance) =>
        instance.Load<Dictionary<string, string>>(RetentionFile) ?? [];

    /// <summary>Returns the stored shop settings of an instance.</summary>
    public static Dictionary<string, string> LoadShop(InstanceDirectory instance) =>
        instance.Load<Dictionary<string, string>>(ShopFile) ?? [];

    /// <summary>Returns the settings of a service: its own and the shared ones.</summary>
    public IReadOnlyDictionary<string, string> GetSettings(ServiceDefinition service)
    {
        // Setting names are case-insensitive.
        var own = _given.Concat(_kept).Where(variable => AppliesTo(variable.Key, service))
            .DistinctBy(variable => variable.Key, StringComparer.OrdinalIgnoreCase)
            .ToDictionary(StringComparer.OrdinalIgnoreCase);
        if (_instance.Processes.Find(service.Name) is { } running)
        {
            var environment = InstanceProcesses.GetEnvironment(running);
            foreach (var name in GetPreviousNames(service, environment.Keys).Where(environment.ContainsKey))
            {
                own.TryAdd(name, environment[name]);
            }
        }

        return own;
    }

    /// <summary>Records the settings passed to the services.</summary>
    /// <returns>The names of settings that were provided at the previous start but are not now.</returns>
    public IReadOnlyList<string> Save(IReadOnlyDictionary<string, IReadOnlyDictionary<string, string>> environments)
    {
        var now = new SortedDictionary<string, string[]>(
            environments.ToDictionary(service => service.Key, service => service.Value.Keys.Order().ToArray()));
        _instance.Save(File, now);
        var all = environments.Values.SelectMany(settings => settings).DistinctBy(setting => setting.Key).ToArray();
        _instance.Save(RetentionFile, all.Where(setting => RetentionName().IsMatch(setting.Key)).ToDictionary());
        _instance.Save(ShopFile, all.Where(setting => ShopName().IsMatch(setting.Key)).ToDictionary());
        return [.. (_before ?? []).Values.SelectMany(names => names).Except(now.Values.SelectMany(names => names))];
    }

    // If the system was started before names were recorded, use the settings of the service's own section.
    private IEnumerable<string> GetPreviousNames(ServiceDefinition service, IEnumerable<string> all) =>
        _before is null
            ? all.Where(name => service.Key.Equals(GetSection(name), StringComparison.OrdinalIgnoreCase))
            : _before.GetValueOrDefault(service.Name, []);

    // A list is replaced entirely, and a shop-wide setting replaces a service's own.
    private static bool Replaces(string given, string kept) =>
        given.ToUpperInvariant().Split("__") is [var section, var field, ..]
        && kept.ToUpperInvariant().Split("__") is [var keptSection, var keptField, ..]
        && field == keptField && (section == keptSection || section == "SHOP");

    private static bool AppliesTo(string name, ServiceDefinition service) =>
        GetSection(name) is not { } section
        || section.Equals(service.Key, StringComparison.OrdinalIgnoreCase)
        || !ServiceDefinition.All.Any(other => section.Equals(other.Key, StringComparison.OrdinalIgnoreCase));

    // Names of shells and tools begin with underscores, too.
    private static string? GetSection(string name) =>
        name.IndexOf("__", StringComparison.Ordinal) is > 0 and var end ? name[..end] : null;

    [GeneratedRegex(
        @"^Retention__|__(?:Keep\w+Days|MetricDays|RetentionDays|AttributionWindow)$", RegexOptions.IgnoreCase)]
    private static partial Regex RetentionName();

    [GeneratedRegex("^Shop__(?!Path$)|^Ingestion__Rates__|__BaseCurrency$", RegexOptions.IgnoreCase)]
    private static partial Regex ShopName();
}
