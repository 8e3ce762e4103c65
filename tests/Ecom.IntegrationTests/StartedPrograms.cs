using System.Runtime.CompilerServices;

namespace Ecom.IntegrationTests;

/// <summary>Configures the services and commands that tests start as separate processes.</summary>
internal static class StartedPrograms
{
    public const string OptimisationDelay = "DOTNET_TC_CallCountingDelayMs";

    /// <summary>
    /// These processes run for a minute or two, and optimising their methods would take four times as long as running
    /// them. Tiered compilation is therefore delayed by an hour (milliseconds, in hexadecimal). Long loops are still
    /// optimised.
    /// </summary>
    [ModuleInitializer]
    internal static void DelayTieredCompilation() =>
        Environment.SetEnvironmentVariable(OptimisationDelay, "36EE80");
}
