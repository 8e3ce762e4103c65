using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Serialization;

namespace Ecom.Profiling.Audiences;

/// <summary>A saved condition.</summary>
internal sealed record Audience
{
    public required Guid AudienceId { get; init; }

    public required string Name { get; init; }

    /// <summary>What its members are written to for: only those who consented are in.</summary>
    public required string Purpose { get; init; }

    /// <summary>In the language of docs/reference/rules.md.</summary>
    public required string Condition { get; init; }

    /// <summary>Share of its members that is left alone, to compare the others with: 0 to 0.5.</summary>
    public double ControlShare { get; init; }

    public required string CreatedBy { get; init; }

    public required DateTimeOffset CreatedAt { get; init; }

    /// <summary>When all customers had been looked at; null before. Later moves are announced on the bus.</summary>
    public DateTimeOffset? FilledAt { get; init; }

    /// <summary>Null while it is followed.</summary>
    public DateTimeOffset? RetiredAt { get; init; }

    /// <summary>Members, without the control group; null where they were not counted.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? Size { get; init; }

    /// <summary>Whether a customer belongs to the control group: by a hash, so that it stays so.</summary>
    public bool IsControl(string customerId)
    {
        if (ControlShare <= 0)
        {
            return false;
        }

        var hash = SHA256.HashData(Encoding.UTF8.GetBytes($"{AudienceId} {customerId}"));
        return BinaryPrimitives.ReadUInt32BigEndian(hash) < ControlShare * uint.MaxValue;
    }
}
