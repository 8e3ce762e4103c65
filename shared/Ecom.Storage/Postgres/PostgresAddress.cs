using Npgsql;

namespace Ecom;

/// <summary>Reads a PostgreSQL connection string, and explains why a connection with it failed.</summary>
/// <remarks>The command compiles this file too.</remarks>
internal static class PostgresAddress
{
    /// <summary>
    /// Parses the text. Among several hosts it selects the primary, where Npgsql would take the first that responds.
    /// </summary>
    /// <exception cref="ArgumentException">A setting is unknown or has an invalid value.</exception>
    public static NpgsqlConnectionStringBuilder Parse(string text)
    {
        var settings = new NpgsqlConnectionStringBuilder(text);
        if (settings.Host?.Contains(',', StringComparison.Ordinal) == true)
        {
            settings.TargetSessionAttributes ??= "primary";
        }

        return settings;
    }

    /// <summary>Makes a wait for a lost server end after 28 seconds, even if the statement has no time limit.</summary>
    public static void UseTcpKeepAlive(NpgsqlConnectionStringBuilder settings)
    {
        // Linux sends nine probes. Npgsql would try to set these options on a Unix socket too.
        if (settings.TcpKeepAliveTime == 0 && settings.Host?.IndexOfAny(['/', '@']) is not >= 0)
        {
            (settings.TcpKeepAliveTime, settings.TcpKeepAliveInterval) = (10, 2);
        }
    }

    /// <summary>Returns why TLS failed, or null if the connection failed for another reason.</summary>
    /// <remarks>Npgsql verifies certificates itself, and does not say which check failed.</remarks>
    public static string? DescribeTlsFailure(Exception error) => ServerCertificate.DescribeFailure(error) switch
    {
        null => null,
        var reason when reason.Contains("remote certificate", StringComparison.Ordinal) =>
            "PostgreSQL's certificate is not trusted, has expired or is not valid for the host",
        _ => "The TLS handshake with PostgreSQL failed",
    };
}
