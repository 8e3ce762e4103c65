using System.Runtime.InteropServices;
using TorchSharp;

namespace Ecom.Training.Deep;

/// <summary>Loads libtorch into this process.</summary>
/// <remarks>
/// libtorch is half a gigabyte of native files for Linux x64 that not every machine can load. Only the models in this
/// assembly need it.
/// </remarks>
internal static class TorchRuntime
{
    private const string Library = "libLibTorchSharp.so";
    private static readonly Lock _gate = new();
    private static readonly string _shipped = Path.Combine(AppContext.BaseDirectory, "torch");
    private static bool _loaded;

    /// <summary>Whether libtorch was shipped with the program or has been downloaded.</summary>
    public static bool IsInstalled => Directory.Exists(_shipped) || TorchDownload.Default.IsComplete;

    /// <summary>Whether <see cref="Load"/> downloads libtorch if it is given no directory.</summary>
    public static bool NeedsDownload => !Directory.Exists(_shipped) && TorchDownload.Default.IsNeeded;

    /// <summary>Loads libtorch once per process.</summary>
    /// <param name="directory">
    /// The directory of its files; null tries the <c>torch</c> folder next to the program, then the checkout, into
    /// which it is downloaded if necessary.
    /// </param>
    /// <exception cref="TorchUnavailableException">
    /// libtorch cannot be loaded. The message gives the cause and the remedy.
    /// </exception>
    public static void Load(string? directory = null)
    {
        lock (_gate)
        {
            if (!_loaded)
            {
                if (directory is null && NeedsDownload)
                {
                    TorchDownload.Default.Run();
                }

                LoadFirst(directory is null ? [_shipped, TorchDownload.Default.Folder] : [directory]);
                _loaded = true;
            }

            // More threads would not give identical bytes for a seed.
            torch.set_num_threads(1);
        }
    }

    /// <summary>Loads from the first directory that works.</summary>
    internal static void LoadFirst(params string[] directories)
    {
        var reasons = new List<string>();
        foreach (var directory in directories)
        {
            try
            {
                // TorchSharp uses an already loaded library. Otherwise it would search elsewhere and then copy all
                // native files next to the program.
                NativeLibrary.Load(Path.Combine(directory, Library));
                torch.InitializeDeviceType(DeviceType.CPU);
                return;
            }
            catch (Exception reason) when (reason
                is DllNotFoundException or BadImageFormatException or NotSupportedException)
            {
                reasons.Add(reason.Message.Split('\n')[0]);
            }
        }

        throw new TorchUnavailableException(
            $"Deep models need libtorch, which cannot be loaded here: {string.Join(' ', reasons)} It runs on Linux x64 "
            + "with glibc 2.29 or newer. In a checkout, delete artifacts/torch to download it again. Without one, run "
            + "\"dotnet package download Ecom.Deep --source FOLDER --output .local/packages\" in the shop's folder, "
            + "with the FOLDER that \"pack --deep\" filled, then \"ecom up\". Or set Training:TorchPath to the folder "
            + "of its files. With Compose, add DEEP_MODELS=true to .env and build again. "
            + "All other trainers work without it.");
    }
}

/// <summary>libtorch cannot be downloaded or loaded.</summary>
/// <param name="message">The cause and the remedy.</param>
internal sealed class TorchUnavailableException(string message) : Exception(message);
