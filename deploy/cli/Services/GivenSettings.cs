using System.Text.RegularExpressions;
using Ecom.Cli.Infrastructure;

namespace Ecom.Cli.Services;

/// <summary>
/// Settings of services in the environment of the command, such as <c>Ingestion__BaseCurrency</c>. One that is not
/// given again stays as it is while its service runs.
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

    /// <param name="instance">Remembers what was given.</param>
    /// <param name="environment">The environment of the command.</param>
    /// <param name="known">The settings that the services have; asked only if there is something to look up.</param>
    /// <exception cref="SetupException">A setting is given that no service knows; says which is meant.</exception>
    public GivenSettings(
        InstanceDirectory instance, IReadOnlyDictionary<string, string> environment, Func<KnownSettings> known)
    {
        _instance = instance;
        _before = instance.Load<SortedDictionary<string, string[]>>(File);
        var settings = new Lazy<KnownSettings>(known);
        _given = environment
            .Where(variable => variable.Key.StartsWith(Telemetry, StringComparison.Ordinal)
                || ServiceEnvironment.IsAddress(variable.Key)
                || (SectionOf(variable.Key) is { } section && settings.Value.Concerns(section)))
            .ToDictionary();
        _kept = ShopOf(instance).Where(kept => !_given.Keys.Any(given => Replaces(given, kept.Key)))
            .Concat(RetentionOf(instance)).ToDictionary();
        var unknown = _given.Keys
            .Where(name => SectionOf(name) is not null && !ServiceEnvironment.IsAddress(name))
            .Select(name => (Name: name, Correct: settings.Value.Correct(name)))
            .Where(setting => setting.Correct is not null)
            .Select(setting => $"{setting.Name} is not a setting of a service. The nearest one is {setting.Correct}.")
            .ToArray();
        if (unknown.Length > 0)
        {
            throw new SetupException(string.Join('\n', unknown) + "\nNothing was changed.");
        }
    }

    /// <summary>What is kept from an earlier start and was not given again, as <c>name=value</c>.</summary>
    public IEnumerable<string> Kept => _kept
        .ExceptBy(_given.Keys, setting => setting.Key, StringComparer.OrdinalIgnoreCase)
        .Select(setting => $"{setting.Key}={setting.Value}");

    /// <summary>The retention that an instance has kept, by the names of its settings.</summary>
    public static Dictionary<string, string> RetentionOf(InstanceDirectory instance) =>
        instance.Load<Dictionary<string, string>>(RetentionFile) ?? [];

    /// <summary>The variables about its shop that an instance has kept.</summary>
    public static Dictionary<string, string> ShopOf(InstanceDirectory instance) =>
        instance.Load<Dictionary<string, string>>(ShopFile) ?? [];

    /// <summary>What a service gets of it: its own settings, and those that all services read.</summary>
    public IReadOnlyDictionary<string, string> For(ServiceDefinition service)
    {
        // Services read names in any case.
        var own = _given.Concat(_kept).Where(variable => Concerns(variable.Key, service))
            .DistinctBy(variable => variable.Key, StringComparer.OrdinalIgnoreCase)
            .ToDictionary(StringComparer.OrdinalIgnoreCase);
        if (_instance.Processes.Find(service.Name) is { } running)
        {
            var environment = OwnProcesses.EnvironmentOf(running);
            foreach (var name in Before(service, environment.Keys).Where(environment.ContainsKey))
            {
                own.TryAdd(name, environment[name]);
            }
        }

        return own;
    }

    /// <summary>Remembers what the services were given.</summary>
    /// <returns>Names that were given when the system ran before, and are no longer.</returns>
    public IReadOnlyList<string> Remember(IReadOnlyDictionary<string, IReadOnlyDictionary<string, string>> environments)
    {
        var now = new SortedDictionary<string, string[]>(
            environments.ToDictionary(service => service.Key, service => service.Value.Keys.Order().ToArray()));
        _instance.Save(File, now);
        var all = environments.Values.SelectMany(settings => settings).DistinctBy(setting => setting.Key).ToArray();
        _instance.Save(RetentionFile, all.Where(setting => RetentionName().IsMatch(setting.Key)).ToDictionary());
        _instance.Save(ShopFile, all.Where(setting => ShopName().IsMatch(setting.Key)).ToDictionary());
        return [.. (_before ?? []).Values.SelectMany(names => names).Except(now.Values.SelectMany(names => names))];
    }

    // A system that was started before names were remembered has at least the settings of its own section.
    private IEnumerable<string> Before(ServiceDefinition service, IEnumerable<string> all) =>
        _before is null
            ? all.Where(name => service.Key.Equals(SectionOf(name), StringComparison.OrdinalIgnoreCase))
            : _before.GetValueOrDefault(service.Name, []);

    // A list is replaced whole, and what is given for the shop replaces what one service had of its own.
    private static bool Replaces(string given, string kept) =>
        given.ToUpperInvariant().Split("__") is [var section, var field, ..]
        && kept.ToUpperInvariant().Split("__") is [var keptSection, var keptField, ..]
        && field == keptField && (section == keptSection || section == "SHOP");

    private static bool Concerns(string name, ServiceDefinition service) =>
        SectionOf(name) is not { } section
        || section.Equals(service.Key, StringComparison.OrdinalIgnoreCase)
        || !ServiceDefinition.All.Any(other => section.Equals(other.Key, StringComparison.OrdinalIgnoreCase));

    // Names of shells and tools begin with underscores, too.
    private static string? SectionOf(string name) =>
        name.IndexOf("__", StringComparison.Ordinal) is > 0 and var end ? name[..end] : null;

    [GeneratedRegex(
        @"^Retention__|__(?:Keep\w+Days|MetricDays|RetentionDays|AttributionWindow)$", RegexOptions.IgnoreCase)]
    private static partial Regex RetentionName();

    [GeneratedRegex("^Shop__(?!Path$)|^Ingestion__Rates__|__BaseCurrency$", RegexOptions.IgnoreCase)]
    private static partial Regex ShopName();
}
