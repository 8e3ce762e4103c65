namespace Ecom.Cli.Doctor;

/// <summary>The result of one check of a server.</summary>
/// <param name="Server">postgres, redis or rabbitmq.</param>
/// <param name="Check">What was checked.</param>
/// <param name="Status">Whether the check passed.</param>
/// <param name="Message">What was found.</param>
/// <param name="Fix">What to do; null if the check passed.</param>
internal sealed record Finding(string Server, string Check, FindingStatus Status, string Message, string? Fix);

/// <summary>With a warning, Ecom runs at some risk. With an error, it cannot use the server or node.</summary>
internal enum FindingStatus
{
    Ok,
    Warning,
    Error,
}

/// <summary>Collects the findings about one server.</summary>
internal sealed class ServerReport(string server)
{
    public List<Finding> Findings { get; } = [];

    public DateOnly Today { get; init; } = DateOnly.FromDateTime(TimeProvider.System.GetUtcNow().UtcDateTime);

    /// <summary>The environment variable with the server's connection string.</summary>
    public string Variable => $"ECOM_{server.ToUpperInvariant()}";

    public void Pass(string check, string message) => Findings.Add(new(server, check, FindingStatus.Ok, message, null));

    public void Warn(string check, string message, string fix) => Recommend(false, check, message, fix);

    public void Fail(string check, string message, string fix) => Require(false, check, message, fix);

    /// <summary>Adds a warning unless the condition holds.</summary>
    public void Recommend(bool condition, string check, string message, string fix) => Findings.Add(
        new(server, check, condition ? FindingStatus.Ok : FindingStatus.Warning, message, condition ? null : fix));

    /// <summary>Adds an error unless the condition holds.</summary>
    public void Require(bool condition, string check, string message, string fix) => Findings.Add(
        new(server, check, condition ? FindingStatus.Ok : FindingStatus.Error, message, condition ? null : fix));

    /// <summary>Adds an error for a version that is too old for Ecom, and a warning for one without support.</summary>
    public void RequireVersion(string node, Version version, Version min, string? product = null)
    {
        if (version >= min && ServerSupport.HasEnded(product ?? server, version, Today))
        {
            Warn(
                "version",
                $"{node} runs version {version}, for which its makers no longer publish free fixes.",
                "Upgrade to a supported version, unless your provider or distribution still maintains this one.");
        }
        else
        {
            Require(version >= min, "version", $"{node} runs version {version}.", $"Upgrade to {min} or later.");
        }
    }
}
