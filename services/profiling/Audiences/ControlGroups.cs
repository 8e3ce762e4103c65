using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;

namespace Ecom.Profiling.Audiences;

/// <summary>Draws an audience's control group.</summary>
internal static class ControlGroups
{
    /// <summary>
    /// Returns whether a customer is in the control group. The assignment is a hash, so it is stable.
    /// </summary>
    public static bool IsControl(this Audience audience, string customerId)
    {
        if (audience.ControlShare <= 0)
        {
            return false;
        }

        var hash = SHA256.HashData(Encoding.UTF8.GetBytes($"{audience.AudienceId} {customerId}"));
        return BinaryPrimitives.ReadUInt32BigEndian(hash) < audience.ControlShare * uint.MaxValue;
    }
}
