using Ecom.Cli.Infrastructure;

namespace Ecom.Cli.Services;

/// <summary>
/// Marks the time in which a restore replaces database, files, privacy key, Redis and queues one after another.
/// </summary>
internal static class UnfinishedRestore
{
    private const string Marker = "unfinished-restore.json";

    public static void Begin(InstanceDirectory instance, string backup) => instance.Save(Marker, backup);

    public static void End(InstanceDirectory instance) => File.Delete(Path.Combine(instance.Root, Marker));

    /// <exception cref="SetupException">A restore was interrupted during that time.</exception>
    public static void RequireNone(InstanceDirectory instance)
    {
        if (instance.Load<string>(Marker) is { } backup)
        {
            throw new SetupException(
                $"The restore of {backup} was interrupted, so the shop's parts may not belong together. Run the same "
                + "./ecom restore again, with --replace.");
        }
    }
}
