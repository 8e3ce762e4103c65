using System.Reflection;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Options;

namespace Ecom.Hosting.Settings;

/// <summary>Reads settings under their current names and under those of <see cref="FormerNameAttribute"/>.</summary>
public static class SettingsExtensions
{
    /// <summary>Binds options to a configuration section, accepting former names.</summary>
    public static OptionsBuilder<T> BindSettings<T>(
        this OptionsBuilder<T> options, string section, Action<BinderOptions>? configureBinder = null)
        where T : class =>
        options.Configure<IConfiguration>((settings, configuration) =>
            configuration.GetSettings<T>(section).Bind(settings, configureBinder));

    /// <summary>
    /// Returns a copy of a section in which former names are replaced by current ones. If both names are set, in any
    /// sources, the current one wins.
    /// </summary>
    public static IConfigurationSection GetSettings<T>(this IConfiguration configuration, string section)
    {
        var settings = configuration.GetSection(section).AsEnumerable()
            .Where(setting => setting.Value is not null)
            .ToDictionary(StringComparer.OrdinalIgnoreCase);

        // A section has no value of its own. An unrelated environment variable, such as FRAUD, can give it one.
        settings.Remove(section);
        foreach (var (former, current) in FindRenamedKeys(typeof(T), section))
        {
            if (settings.Remove(former, out var value))
            {
                settings.TryAdd(current, value);
            }
        }

        return new ConfigurationBuilder().AddInMemoryCollection(settings).Build().GetSection(section);
    }

    private static IEnumerable<(string Former, string Current)> FindRenamedKeys(Type options, string path) =>
        options.GetProperties().SelectMany(property =>
            property.GetCustomAttribute<FormerNameAttribute>() is { } former
                ? [($"{path}:{former.Name}", $"{path}:{property.Name}")]
                : property.PropertyType.Assembly == options.Assembly
                    ? FindRenamedKeys(property.PropertyType, $"{path}:{property.Name}")
                    : []);
}
