using System.Net.Security;
using System.Security.Authentication;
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

    /// <param name="text">The connection string.</param>
    /// <param name="onVerified">
    /// Receives why a certificate was rejected, or null if it was accepted. The client's errors leave the reason out.
    /// </param>
    /// <exception cref="ArgumentException">An option is unknown or has an invalid value.</exception>
    public static ConfigurationOptions Parse(string text, Action<string?>? onVerified = null)
    {
        // A private CA rarely publishes a revocation list. An option in the text overrides this default.
        var caFile = FindCaFile(text);
        var others = string.Join(',', text.Split(',').Where(option => !IsCaFile(option)));
        var options = ConfigurationOptions.Parse(
            caFile is null ? text : $"checkCertificateRevocation=false,{others},ssl=true");

        // The client reconnects if a ping gets no reply, and Ecom's Redis closes a connection that stays idle. It would
        // exempt a subscriber, and only the client's own failover commands use that channel.
        options.KeepAlive = options.KeepAlive is > 0 and < 10 ? options.KeepAlive : 10;
        options.ConfigurationChannel = "";

        // With this variable, the client verifies certificates in its own way.
        if (caFile is not null || Environment.GetEnvironmentVariable("SERedis_IssuerCertPath") is null)
        {
            options.CertificateValidation += CreateValidator(caFile, onVerified);
        }

        return options;
    }

    public static string? FindCaFile(string text) => text.Split(',').LastOrDefault(IsCaFile)?.Trim()[CaOption.Length..];

    private static RemoteCertificateValidationCallback CreateValidator(string? caFile, Action<string?>? onVerified) =>
        (sender, certificate, chain, errors) =>
        {
            try
            {
                var isValid = ServerCertificate.CreateValidator("Redis", caFile)(sender, certificate, chain, errors);
                onVerified?.Invoke(null);
                return isValid;
            }
            catch (AuthenticationException error)
            {
                onVerified?.Invoke(error.Message);
                throw;
            }
        };

    private static bool IsCaFile(string option) =>
        option.TrimStart().StartsWith(CaOption, StringComparison.OrdinalIgnoreCase);
}
