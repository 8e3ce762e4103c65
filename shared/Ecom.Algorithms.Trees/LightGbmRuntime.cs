using System.Runtime.InteropServices;
using Microsoft.ML.Trainers.LightGbm;

namespace Ecom.Algorithms.Trees;

/// <summary>Loads LightGBM's native library. Without it, FastTree trains the trees.</summary>
public static class LightGbmRuntime
{
    private static readonly Lazy<bool> _isLoaded = new(Load);

    /// <summary>Whether the library loads in this process.</summary>
    public static bool IsAvailable => _isLoaded.Value;

    /// <summary>Tells an operator that the library is not used; null if it is.</summary>
    public static string? Notice => IsAvailable
        ? null
        : "Trees are trained with FastTree. LightGBM needs an x64 processor and OpenMP (on Debian, libgomp1).";

    private static bool Load() =>
        NativeLibrary.TryLoad("lib_lightgbm", typeof(LightGbmBinaryTrainer).Assembly, searchPath: null, out _);
}
