namespace Ecom.Messaging;

/// <summary>
/// A consumer that gathers its messages into groups: many of them are taken from the queue at once, as
/// <see cref="MessagingOptions.ConcurrentBatchedMessages"/> says.
/// </summary>
[AttributeUsage(AttributeTargets.Class)]
public sealed class BatchedAttribute : Attribute
{
    /// <summary>
    /// Whether messages that are published in bulk are delivered in bundles. The consumer still handles them one by
    /// one. Use this for small messages that arrive by the thousand.
    /// </summary>
    public bool InBundles { get; set; }
}
