using System.Globalization;

namespace Ecom.OnlineState;

/// <summary>
/// States that a Redis primary has every write that a service made in an epoch before a position. Redis only loses its
/// most recent writes, so a checkpoint that survives a crash is still true.
/// </summary>
/// <param name="Position">A point in the service's own history, such as a sequence number.</param>
/// <param name="Epoch">The epoch in which the service's data was complete.</param>
/// <param name="RepairEpoch">The epoch in which a replay from this checkpoint began; null if none did.</param>
/// <param name="IsStrict">Whether the primary refused to load truncated files when that replay began.</param>
internal sealed record Checkpoint(long Position, string Epoch, string? RepairEpoch = null, bool IsStrict = false)
{
    /// <summary>The epoch of a checkpoint from which no replay may start.</summary>
    public const string NoEpoch = "-";

    private const string Strict = "strict";

    /// <summary>Parses a stored value; returns null if there is none or it is not a checkpoint.</summary>
    public static Checkpoint? Parse(string? text)
    {
        if (text?.Split(' ') is not [var number, var epoch, .. var repair]
            || !long.TryParse(number, CultureInfo.InvariantCulture, out var position))
        {
            return null;
        }

        return repair switch
        {
            [] => new(position, epoch),
            [var repairEpoch] => new(position, epoch, repairEpoch),
            [var repairEpoch, Strict] => new(position, epoch, repairEpoch, IsStrict: true),
            _ => null,
        };
    }

    /// <summary>Returns whether a replay from this checkpoint makes the primary's data complete again.</summary>
    /// <param name="dataEpoch">The epoch in which the data was last complete.</param>
    /// <param name="redisEpoch">The current epoch.</param>
    public bool IsValid(string dataEpoch, string redisEpoch) => this switch
    {
        { RepairEpoch: null } => Epoch == dataEpoch,

        // A strict primary may crash again, either during the replay or between its end and the next checkpoint.
        { IsStrict: true } => Epoch == dataEpoch || RepairEpoch == dataEpoch,

        // Any other primary may execute half a transaction at its next start.
        _ => Epoch == dataEpoch && RepairEpoch == redisEpoch,
    };

    public override string ToString() => RepairEpoch is null
        ? string.Create(CultureInfo.InvariantCulture, $"{Position} {Epoch}")
        : string.Create(
            CultureInfo.InvariantCulture, $"{Position} {Epoch} {RepairEpoch}{(IsStrict ? $" {Strict}" : "")}");
}
