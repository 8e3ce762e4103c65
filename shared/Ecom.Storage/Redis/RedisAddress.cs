using StackExchange.Redis;

namespace Ecom;

/// <summary>
/// Reads a Redis connection string. It has the options of StackExchange.Redis, and <c>cacertfile</c>, which turns TLS
/// on and trusts only the CAs in that PEM file.
/// </summary>
/// <remarks>The command compiles this file too.</remarks>
internal static class RedisAddress
{
    private const string CaOption = "cacertfile=";

    /// <exception cref="ArgumentException">An option is unknown or has an invalid value.</exception>
    public static ConfigurationOptions Parse(string text)
    {
        if (FindCaFile(text) is not { } caFile)
        {
            return ConfigurationOptions.Parse(text);
        }

        // A private CA rarely publishes a revocation list. An option in the text overrides this default.
        var others = string.Join(',', text.Split(',').Where(option => !IsCaFile(option)));
        var options = ConfigurationOptions.Parse($"checkCertificateRevocation=false,{others},ssl=true");
        options.CertificateValidation += ServerCertificate.CreateValidator("Redis", caFile);
        return options;
    }

    public static string? FindCaFile(string text) => text.Split(',').LastOrDefault(IsCaFile)?.Trim()[CaOption.Length..];

    private static bool IsCaFile(string option) =>
        option.TrimStart().StartsWith(CaOption, StringComparison.OrdinalIgnoreCase);
}
