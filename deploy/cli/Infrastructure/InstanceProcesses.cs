using System.Diagnostics;
using System.Globalization;
using System.Runtime.InteropServices;
using System.Text;

namespace Ecom.Cli.Infrastructure;

/// <summary>Starts, finds and stops the processes of one instance.</summary>
/// <remarks>
/// Each process has its instance and name in its environment and is found through <c>/proc</c>. This avoids stale pid
/// files, never matches a reused pid, and survives crashes.
/// </remarks>
internal sealed class InstanceProcesses(string instance)
{
    private const string InstanceVariable = "ECOM_INSTANCE";
    private const string NameVariable = "ECOM_PROCESS";
    private const string FingerprintVariable = "ECOM_FINGERPRINT";
    private const string SupervisorVariable = "ECOM_KEEPER";
    private const string RecoveryVariable = "ECOM_RECOVERY";
    private const int EnvironmentReads = 200;

    // A supervisor shell uses 1 MB. Repeated failures back off to one restart per minute. The commands are passed in
    // variables, so that "pkill -f" of a server does not match its supervisor.
    private const string SupervisorScript = $"""
        pause=1
        while :; do
            began=$(date +%s)
            eval "env -u {SupervisorVariable} ${SupervisorVariable}"
            status=$?
            [ $(($(date +%s) - began)) -lt 60 ] || pause=1
            echo "$(date -u +%Y-%m-%dT%H:%M:%S.000Z) ended with status $status, starts again in $pause s"
            [ -z "${RecoveryVariable}" ] || eval "env -u {SupervisorVariable} ${RecoveryVariable} $status"
            sleep $pause
            pause=$((pause < 30 ? pause * 2 : 60))
        done
        """;

    // PF_KTHREAD among a process's flags.
    private const uint KernelThread = 0x0020_0000;

    private static readonly TimeSpan _poll = TimeSpan.FromMilliseconds(100);

    public const int Interrupt = 2;
    public const int Kill = 9;
    public const int Terminate = 15;

    public IReadOnlyList<InstanceProcess> All() =>
        ListIds().Select(Read).OfType<InstanceProcess>().ToArray();

    /// <summary>Returns the main process with a name, ignoring its children.</summary>
    public InstanceProcess? Find(string name) => FindMain(All().Where(process => process.Name == name));

    /// <summary>Returns whether the process with this name is restarted when it exits.</summary>
    public bool IsSupervised(string name) => All().Any(process => process.Name == name && process.IsSupervisor);

    /// <summary>Returns the environment of a process; empty if it has exited.</summary>
    public static IReadOnlyDictionary<string, string> GetEnvironment(InstanceProcess process)
    {
        try
        {
            return ReadEnvironment(process.Id)
                .Select(variable => variable.Split('=', 2))
                .Where(parts => parts.Length == 2)
                .DistinctBy(parts => parts[0])
                .ToDictionary(parts => parts[0], parts => parts[1]);
        }
        catch (IOException)
        {
            return new Dictionary<string, string>();
        }
    }

    /// <summary>Adds up the memory of a process and its descendants. A page that they share counts once.</summary>
    public static long MemoryBytesWithChildren(int processId)
    {
        var children = ListIds().ToLookup(id => TryRead(id, "stat") is [_, ..] stat ? ParseStat(stat).ParentId : 0);

        // Some kernels do not report the shares.
        return Sum(processId) is > 0 and var bytes ? bytes : MemoryBytes(processId);

        long Sum(int id) => children[id].Sum(Sum) + TryRead(id, "smaps_rollup").Split('\n')
            .Where(line => line.StartsWith("Pss:", StringComparison.Ordinal))
            .Sum(line => 1024 * long.Parse(line["Pss:".Length..^"kB".Length], CultureInfo.InvariantCulture));
    }

    public static long MemoryBytes(int processId) => TryRead(processId, "statm").Split(' ') is [_, var pages, ..]
        ? long.Parse(pages, CultureInfo.InvariantCulture) * Environment.SystemPageSize
        : 0;

    /// <returns>
    /// The id of the process or of its supervisor. The wrapping shell and <c>setsid</c> use exec, so the id does not
    /// change.
    /// </returns>
    public int Start(DetachedStart options)
    {
        var command = options.AutoRestart ? ["/bin/sh", "-c", SupervisorScript, "keeper"] : options.Command;
        var start = new ProcessStartInfo(
            "/bin/sh",
            ["-c", "exec >>\"$0\" 2>&1 </dev/null; exec setsid \"$@\"", options.LogPath, .. command])
        {
            WorkingDirectory = options.WorkingDirectory,
        };
        if (!options.InheritsEnvironment)
        {
            start.Environment.Clear();
            start.Environment["PATH"] = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
            start.Environment["LANG"] = "C.UTF-8";
        }

        foreach (var (key, value) in options.Environment)
        {
            start.Environment[key] = value;
        }

        start.Environment[InstanceVariable] = instance;
        start.Environment[NameVariable] = options.Name;
        start.Environment[FingerprintVariable] = options.Fingerprint;
        if (options.AutoRestart)
        {
            start.Environment[SupervisorVariable] = Quote(options.Command);
            start.Environment[RecoveryVariable] = Quote(options.Recovery);
        }

        using var process = Process.Start(start)
            ?? throw new SetupException($"Cannot start {options.Command[0]}.");
        return process.Id;
    }

    /// <summary>Signals the processes with a name to exit, and kills those that remain after the timeout.</summary>
    public async Task StopAsync(string name, int signal, TimeSpan timeout, CancellationToken cancellation)
    {
        var signalled = new HashSet<int>();
        for (var waited = TimeSpan.Zero; ; waited += _poll)
        {
            var left = All().Where(process => process.Name == name).ToArray();
            if (left.Length == 0)
            {
                return;
            }

            // Kill the supervisor first, or it would restart the process.
            foreach (var process in left.Where(process => process.IsSupervisor || waited >= timeout))
            {
                Signal(process, Kill);
            }

            if (FindMain(left) is { } main && signalled.Add(main.Id))
            {
                Signal(main, signal);
            }

            await Task.Delay(_poll, cancellation);
        }
    }

    /// <summary>
    /// Kills all processes of the instance without a clean shutdown. Use it only if the data will be discarded.
    /// </summary>
    /// <param name="except">The name of the processes to keep.</param>
    /// <param name="cancellation">Ends the wait.</param>
    public async Task KillAllAsync(string except, CancellationToken cancellation)
    {
        while (All().Where(process => process.Name != except).ToArray() is { Length: > 0 } left)
        {
            foreach (var process in left)
            {
                Signal(process, Kill);
            }

            await Task.Delay(_poll, cancellation);
        }
    }

    private static IEnumerable<int> ListIds() =>
        (OperatingSystem.IsLinux() ? Directory.EnumerateDirectories("/proc") : [])
            .Select(path => int.TryParse(Path.GetFileName(path), CultureInfo.InvariantCulture, out var id) ? id : 0)
            .Where(id => id > 0 && id != Environment.ProcessId);

    private static string TryRead(int id, string file)
    {
        try
        {
            return File.ReadAllText($"/proc/{id}/{file}");
        }
        catch (Exception gone) when (gone is IOException or UnauthorizedAccessException)
        {
            return "";
        }
    }

    private static string Quote(IEnumerable<string> command) =>
        string.Join(' ', command.Select(word => $"'{word.Replace("'", @"'\''", StringComparison.Ordinal)}'"));

    private static InstanceProcess? FindMain(IEnumerable<InstanceProcess> family)
    {
        var started = family.Where(process => !process.IsSupervisor).ToArray();
        return started
            .Where(process => started.All(other => other.Id != process.ParentId))
            .MinBy(process => process.StartTicks);
    }

    private void Signal(InstanceProcess process, int signal)
    {
        // The pid may have been reused since it was listed.
        if (Read(process.Id)?.StartTicks == process.StartTicks)
        {
            _ = SendSignal(process.Id, signal);
        }
    }

    private InstanceProcess? Read(int id)
    {
        try
        {
            var stat = File.ReadAllText($"/proc/{id}/stat");
            var (parent, ticks) = ParseStat(stat);
            var variables = HasEnvironment(stat) ? ReadEnvironment(id) : [];
            if (!variables.Contains($"{InstanceVariable}={instance}"))
            {
                return null;
            }

            return new InstanceProcess(
                id,
                parent,
                Value(variables, NameVariable),
                ticks,
                Value(variables, FingerprintVariable),
                IsSupervisor: Value(variables, SupervisorVariable).Length > 0);
        }
        catch (Exception gone) when (gone is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    // During exec, the environment of a process is briefly empty, so a server that was just started would appear to
    // have exited. This lasts longer on a busy machine, so later retries sleep for a millisecond. The limit is a number
    // of reads rather than a time, because the machine may stall.
    private static string[] ReadEnvironment(int id)
    {
        var bytes = File.ReadAllBytes($"/proc/{id}/environ");
        var pause = new SpinWait();
        for (var read = 1; read < EnvironmentReads && bytes.Length == 0; read++)
        {
            pause.SpinOnce();
            bytes = File.ReadAllBytes($"/proc/{id}/environ");
        }

        return Encoding.UTF8.GetString(bytes).Split('\0');
    }

    /// <summary>
    /// Parses the parent id and start time from <c>/proc/pid/stat</c>, whose name field may contain spaces and
    /// parentheses.
    /// </summary>
    internal static (int ParentId, long StartTicks) ParseStat(string stat)
    {
        var fields = SplitFields(stat);
        return (int.Parse(fields[1], CultureInfo.InvariantCulture),
            long.Parse(fields[19], CultureInfo.InvariantCulture));
    }

    /// <summary>Returns false for kernel threads and zombie processes, which have no environment.</summary>
    internal static bool HasEnvironment(string stat) =>
        SplitFields(stat) is [not ("Z" or "X"), _, _, _, _, _, var flags, ..]
        && (uint.Parse(flags, CultureInfo.InvariantCulture) & KernelThread) == 0;

    private static string[] SplitFields(string stat) => stat[(stat.LastIndexOf(')') + 2)..].Split(' ');

    private static string Value(string[] variables, string name) =>
        variables.FirstOrDefault(variable => variable.StartsWith(name + "=", StringComparison.Ordinal))
            ?[(name.Length + 1)..] ?? "";

    [DllImport("libc", EntryPoint = "kill")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int SendSignal(int processId, int signal);
}

/// <summary>A running process of one instance.</summary>
/// <param name="Id">Process id.</param>
/// <param name="ParentId">Its parent's process id.</param>
/// <param name="Name">The name of the service or server.</param>
/// <param name="StartTicks">
/// The kernel's start time. Together with the id, it identifies a process until the next reboot.
/// </param>
/// <param name="Fingerprint">Identifies the program and settings it was started with; empty if unused.</param>
/// <param name="IsSupervisor">Whether it is the supervisor that restarts another process of the same name.</param>
internal sealed record InstanceProcess(
    int Id, int ParentId, string Name, long StartTicks, string Fingerprint, bool IsSupervisor);
