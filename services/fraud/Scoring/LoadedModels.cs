using Ecom.Algorithms.Fraud;
using Ecom.Fraud.Storage;
using Ecom.ServiceDefaults;
using Ecom.ServiceDefaults.Storage;

namespace Ecom.Fraud.Scoring;

/// <summary>Versions of the model that were read from their files, one at a time.</summary>
internal sealed class LoadedModels(ArtefactCache artefacts, Shop shop) : IDisposable
{
    private const int MostLoaded = 16;
    private readonly SemaphoreSlim _loading = new(1, 1);
    private readonly Dictionary<int, ServedModel> _loaded = [];

    /// <summary>A version from memory, else from its file.</summary>
    public async Task<ServedModel> LoadAsync(StoredModel stored, CancellationToken cancellation)
    {
        await _loading.WaitAsync(cancellation);
        try
        {
            if (!_loaded.TryGetValue(stored.Version, out var served))
            {
                if (_loaded.Count >= MostLoaded)
                {
                    _loaded.Clear();
                }

                await using var stream = await artefacts.OpenAsync(
                    stored.ArtefactPath, stored.ArtefactSha256, cancellation);
                served = new ServedModel(stored.Version, FraudModel.Read(stream), shop.BaseCurrency);
                _loaded[stored.Version] = served;
            }

            return served;
        }
        finally
        {
            _loading.Release();
        }
    }

    public void Dispose() => _loading.Dispose();
}
