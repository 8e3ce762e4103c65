using System.ComponentModel.DataAnnotations;

namespace Ecom.Hosting.Settings;

/// <summary>Limits a setting of the type <see cref="TimeSpan"/>.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class DurationRangeAttribute : RangeAttribute
{
    /// <summary>Sets the limits, which are inclusive and have the form <c>1.00:00:00</c>.</summary>
    public DurationRangeAttribute(string minimum, string maximum)
        : base(typeof(TimeSpan), minimum, maximum)
    {
        // The first validation parses the limits, and fails if two threads do so at once (dotnet/runtime#1143).
        _ = IsValid(null);
    }
}
