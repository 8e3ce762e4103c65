using System.Reflection;
using Ecom.Storage.Jobs;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Ecom.IntegrationTests.Lending;

/// <summary>The jobs, caches and stores of a running service, without its web server, bus and connections.</summary>
internal sealed class ServiceMemory(IServiceProvider services, IServiceCollection registrations)
{
    private const BindingFlags Fields =
        BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    private static readonly string[] _kept = ["Ecom.Hosting", "Ecom.Messaging", "Ecom.Shops", "Ecom.Storage.Postgres"];

    private readonly HashSet<object> _parts = new(
        from one in registrations
        where one is { Lifetime: ServiceLifetime.Singleton, ImplementationType: { } type } && IsPart(type)
        select services.GetServices(one.ServiceType).First(part => part!.GetType() == one.ImplementationType),
        ReferenceEqualityComparer.Instance);

    private IEnumerable<IHostedService> Jobs => services.GetServices<IHostedService>().Where(_parts.Contains);

    public Task StopJobsAsync() => Task.WhenAll(Jobs.Select(job => job.StopAsync(default)));

    /// <summary>Gives each part the state of a new one, and starts the jobs again.</summary>
    /// <remarks>Routes and consumers hold on to the parts, so each is constructed again in place.</remarks>
    public async Task RenewAsync()
    {
        var stale = new HashSet<object>(_parts, _parts.Comparer);
        while (stale.Count > 0)
        {
            Renew(stale.First(), stale);
        }

        foreach (var job in Jobs)
        {
            await job.StartAsync(default);
        }
    }

    private static bool IsPart(Type type) =>
        type.FullName!.StartsWith("Ecom.", StringComparison.Ordinal) && type != typeof(Leases)
        && !_kept.Any(name => type.FullName.StartsWith(name, StringComparison.Ordinal));

    private void Renew(object? part, HashSet<object> stale)
    {
        if (part is null || !stale.Remove(part))
        {
            return;
        }

        var constructor = part.GetType().GetConstructors().Single();
        var arguments = Array.ConvertAll(constructor.GetParameters(), one => services.GetService(one.ParameterType));
        Array.ForEach(arguments, argument => Renew(argument, stale));
        (part as IDisposable)?.Dispose();
        for (var type = part.GetType(); type is not null; type = type.BaseType)
        {
            Array.ForEach(type.GetFields(Fields), field => field.SetValue(part, null));
        }

        constructor.Invoke(part, arguments);
    }
}
