using System.Runtime.CompilerServices;

namespace Ecom.IntegrationTests;

/// <summary>Settings of the services and commands that tests start as processes of their own.</summary>
internal static class StartedPrograms
{
    /// <summary>
    /// They live for a minute or two. Optimising their methods would take four times as long as running them, so it is
    /// put off for an hour (milliseconds, in hexadecimal). Long loops are still optimised.
    /// </summary>
    [ModuleInitializer]
    internal static void PutOffOptimising() =>
        Environment.SetEnvironmentVariable("DOTNET_TC_CallCountingDelayMs", "36EE80");
}
