using System.Runtime.InteropServices;
using Microsoft.ML.Trainers.LightGbm;

namespace Ecom.Algorithms.Trees;

/// <summary>Loads LightGBM's native library. Training trees needs it; scoring with them does not.</summary>
public static class LightGbmRuntime
{
    /// <summary>The error message that lists the library's requirements.</summary>
    public const string UnavailableMessage =
        "LightGBM cannot be loaded. It needs an x64 processor and OpenMP (on Debian, the package libgomp1).";

    private static readonly Lazy<bool> _isLoaded = new(Load);

    /// <summary>Whether the library loads in this process.</summary>
    public static bool IsAvailable => _isLoaded.Value;

    private static bool Load() =>
        NativeLibrary.TryLoad("lib_lightgbm", typeof(LightGbmBinaryTrainer).Assembly, searchPath: null, out _);
}

/// <summary>Trees cannot be trained, because LightGBM does not load.</summary>
public sealed class LightGbmUnavailableException() : Exception(LightGbmRuntime.UnavailableMessage);
