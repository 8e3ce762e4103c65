using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Serialization;

namespace Ecom.Profiling.Audiences;

/// <summary>A saved group of customers, defined by a condition.</summary>
internal sealed record Audience
{
    public required Guid AudienceId { get; init; }

    public required string Name { get; init; }

    /// <summary>The purpose for which members are contacted. Only customers who consented to it are members.</summary>
    public required string Purpose { get; init; }

    /// <summary>The condition, in the language described in docs/reference/rules.md.</summary>
    public required string Condition { get; init; }

    /// <summary>The share of members held out as a control group, from 0 to 0.5.</summary>
    public double ControlShare { get; init; }

    public required string CreatedBy { get; init; }

    public required DateTimeOffset CreatedAt { get; init; }

    /// <summary>
    /// The time at which the initial evaluation of all customers finished, or null until then. Later membership changes
    /// are published on the bus.
    /// </summary>
    public DateTimeOffset? FilledAt { get; init; }

    /// <summary>Whether the condition was edited and has yet to be applied to all customers.</summary>
    public bool IsUpdating { get; init; }

    /// <summary>The time at which the audience was retired, or null while it is active.</summary>
    public DateTimeOffset? RetiredAt { get; init; }

    /// <summary>The number of members, excluding the control group. Absent if they were not counted.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? Size { get; init; }

    /// <summary>
    /// Returns whether a customer is in the control group. The assignment is a hash, so it is stable.
    /// </summary>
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
