using System.Runtime.CompilerServices;

namespace Ecom.IntegrationTests;

/// <summary>Configures the services and commands that tests start as separate processes.</summary>
internal static class StartedPrograms
{
    public const string OptimisationDelay = "DOTNET_TC_CallCountingDelayMs";

    /// <summary>
    /// Most of these processes end before optimising their methods would pay off, but a long training run gains from
    /// it. Optimisation therefore waits until no new method has run for 500 milliseconds (in hexadecimal).
    /// </summary>
    [ModuleInitializer]
    internal static void DelayTieredCompilation() =>
        Environment.SetEnvironmentVariable(OptimisationDelay, "1F4");
}
