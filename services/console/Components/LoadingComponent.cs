using Ecom.Console.Api;
using Microsoft.AspNetCore.Components;

namespace Ecom.Console.Components;

/// <summary>
/// A component that loads data from a service. It loads again when its key changes, after the user changes anything,
/// and optionally at an interval. The previous data stays visible meanwhile, so that nothing typed is lost.
/// </summary>
public abstract class LoadingComponent : ComponentBase, IDisposable
{
    private CancellationTokenSource? _load;
    private ITimer? _timer;
    private object? _key;
    private bool _isStarted;

    /// <summary>How often to load the data again. By default it is not polled.</summary>
    [Parameter]
    public TimeSpan? Every { get; set; }

    /// <summary>Why the last load failed, or null.</summary>
    protected ApiException? Error { get; private set; }

    /// <summary>Whether the data for the current key has yet to arrive.</summary>
    protected bool IsLoading { get; private set; }

    /// <summary>Identifies the data to load. It is compared with Equals.</summary>
    protected abstract object? LoadKey { get; }

    [Inject]
    private ServiceApi Services { get; set; } = null!;

    [Inject]
    private TimeProvider Clock { get; set; } = null!;

    public virtual void Dispose()
    {
        Services.Changed -= Refresh;
        _timer?.Dispose();
        _load?.Cancel();
        GC.SuppressFinalize(this);
    }

    protected abstract Task LoadAsync(CancellationToken cancellation);

    protected override Task OnParametersSetAsync()
    {
        if (_isStarted && Equals(_key, LoadKey))
        {
            return Task.CompletedTask;
        }

        if (!_isStarted)
        {
            Services.Changed += Refresh;
            _timer = Every is { } interval ? Clock.CreateTimer(_ => Poll(), null, interval, interval) : null;
        }

        (_isStarted, _key, IsLoading) = (true, LoadKey, true);
        return ReloadAsync();
    }

    protected async Task ReloadAsync()
    {
        _load?.Cancel();
        using var load = _load = new CancellationTokenSource();
        try
        {
            await LoadAsync(load.Token);
            Error = null;
        }
        catch (ApiException error) when (!load.IsCancellationRequested)
        {
            Error = error;
        }
        catch (Exception error) when (error is OperationCanceledException or ApiException)
        {
            // A newer load has replaced this one.
        }
        finally
        {
            if (_load == load)
            {
                (_load, IsLoading) = (null, false);
            }
        }
    }

    /// <summary>Runs work outside an event handler, then renders. An exception goes to the error boundary.</summary>
    protected void RunAndRender(Func<Task> work) => _ = InvokeAsync(async () =>
    {
        try
        {
            await work();
            StateHasChanged();
        }
        catch (Exception error) when (error is not OperationCanceledException)
        {
            await DispatchExceptionAsync(error);
        }
    });

    private void Refresh() => RunAndRender(ReloadAsync);

    private void Poll() => RunAndRender(() => _load is null ? ReloadAsync() : Task.CompletedTask);
}
