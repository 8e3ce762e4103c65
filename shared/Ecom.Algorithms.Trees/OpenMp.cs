using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Ecom.Algorithms.Trees;

/// <summary>Configures OpenMP, which runs LightGBM's threads.</summary>
internal static class OpenMp
{
    /// <summary>
    /// Makes waiting threads sleep, unless the user chose a policy. By default they spin, which on a busy machine takes
    /// the cores from the threads that they wait for.
    /// </summary>
    [ModuleInitializer]
    [SuppressMessage("Usage", "CA2255", Justification = "OpenMP reads the variable once, when LightGBM is loaded.")]
    internal static void DisableSpinning()
    {
        // Native libraries do not see what Environment.SetEnvironmentVariable sets.
        if (OperatingSystem.IsLinux())
        {
            _ = SetVariable([.. "OMP_WAIT_POLICY\0"u8], [.. "passive\0"u8], overwrite: 0);
        }
    }

    [DllImport("libc", EntryPoint = "setenv")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int SetVariable(byte[] name, byte[] value, int overwrite);
}
