using System.Globalization;
using Ecom.Cli.Infrastructure;

namespace Ecom.Cli.Services;

/// <summary>Rotates the logs of services and servers, keeping the current and the previous file.</summary>
internal static class LogRotation
{
    public const string Name = "log-rotation";

    private const long MaxBytes = 20_000_000;
    private const int IntervalSeconds = 60;

    // Writers open their log in append mode, so they continue at the start of the truncated file.
    private const string Script = """
        while sleep "$3"; do
            for log in "$1"/*.log; do
                if [ "$(stat -c %s "$log")" -gt "$2" ]; then
                    cp "$log" "$log.1" || rm -f "$log.1"
                    : >"$log"
                fi
            done
        done
        """;

    /// <summary>Starts the rotation process unless it is running.</summary>
    public static void Start(
        InstanceDirectory instance, long maxBytes = MaxBytes, double intervalSeconds = IntervalSeconds)
    {
        if (instance.Processes.Find(Name) is null)
        {
            instance.Processes.Start(new DetachedStart
            {
                Name = Name,
                Command =
                [
                    "/bin/sh", "-c", Script, Name, instance.Logs, maxBytes.ToString(CultureInfo.InvariantCulture),
                    intervalSeconds.ToString(CultureInfo.InvariantCulture),
                ],
                LogPath = "/dev/null",
                WorkingDirectory = "/",
                Environment = new Dictionary<string, string>(),
            });
        }
    }
}
