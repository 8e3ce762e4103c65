namespace Ecom.Storage.Restores;

/// <summary>Work that a service does at its first start after a restore, before it serves or consumes.</summary>
public interface IRestoreStep
{
    /// <summary>Changes on the restore's connection take effect exactly once. Others must be repeatable.</summary>
    Task RecoverAsync(Restore restore, CancellationToken cancellation);
}
