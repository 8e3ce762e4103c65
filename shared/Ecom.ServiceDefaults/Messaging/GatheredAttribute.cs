namespace Ecom.ServiceDefaults.Messaging;

/// <summary>
/// A consumer that gathers its messages into groups: many of them are taken from the queue at once, as
/// <see cref="MessagingOptions.ConcurrentBatchedMessages"/> says.
/// </summary>
[AttributeUsage(AttributeTargets.Class)]
public sealed class GatheredAttribute : Attribute
{
    /// <summary>
    /// Whether messages that are published in bulk reach it in bundles, one delivery for many. It still consumes each
    /// by itself. Worth it for small messages that come by the thousand.
    /// </summary>
    public bool InBundles { get; set; }
}
