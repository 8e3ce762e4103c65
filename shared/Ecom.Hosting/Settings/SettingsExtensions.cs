using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Ecom.Hosting.Settings;

/// <summary>Reads settings, and refuses unknown ones, which would otherwise seem to be in effect.</summary>
public static class SettingsExtensions
{
    /// <summary>Binds options to a section, and validates them when the service starts.</summary>
    public static OptionsBuilder<T> BindSettings<T>(this OptionsBuilder<T> options, string section)
        where T : class =>
        options.Configure<IConfiguration>((bound, configuration) => configuration.GetSettings<T>(section).Bind(bound))
            .ValidateDataAnnotations().ValidateOnStart();

    /// <summary>Returns the settings of a section.</summary>
    /// <exception cref="OptionsValidationException">One is unknown. The message names the nearest one.</exception>
    public static IConfiguration GetSettings<T>(this IConfiguration configuration, string section)
    {
        // The copy lacks the section's own value, which an unrelated environment variable such as FRAUD can give it.
        var settings = configuration.GetSection(section).AsEnumerable(makePathsRelative: true)
            .Where(setting => setting.Value is not null).ToArray();
        string[] unknown =
        [
            .. from setting in settings
            let nearest = string.Join(':', SettingNames.FindNearest(typeof(T), setting.Key.Split(':')))
            where setting.Value != "" && !nearest.Equals(setting.Key, StringComparison.OrdinalIgnoreCase)
            select $"{section}:{setting.Key} is not a setting. The nearest one is {section}:{nearest}.",
        ];
        return unknown is []
            ? new ConfigurationBuilder().AddInMemoryCollection(settings).Build()
            : throw new OptionsValidationException(section, typeof(T), unknown);
    }
}
