using Ecom.Ingestion.Customers;
using Ecom.Storage.Erasure;
using Ecom.Storage.Jobs;

namespace Ecom.Ingestion.Privacy;

/// <summary>Completes erasures from the reports of the other services, and carries out reinstatements.</summary>
internal sealed class RequestJob(
    RequestStore requests,
    ReinstatementStore reinstatements,
    PrivacyServices services,
    DisputeErasureStore disputes,
    AssessedBuyerStore assessed,
    CustomerDataStore customers,
    TimeProvider clock,
    Leases leases,
    ILogger<RequestJob> logger)
    : LeasedJob("privacy-requests", TimeSpan.FromSeconds(1), leases, logger)
{
    private const string NotErased = "The service has not confirmed the erasure yet.";
    private const string OtherKey = "The request was made with another Privacy:HashKey.";

    public override IReadOnlyList<string> Tables => ["privacy_requests"];

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        foreach (var (request, work) in await requests.ReadDueAsync(cancellation))
        {
            try
            {
                await (work is null ? WaitAsync(request, OtherKey, cancellation)
                    : request.Kind == PrivacyRequest.Erasure ? ConfirmErasureAsync(request, work, cancellation)
                    : ReinstateAsync(request, work, cancellation));
            }
            catch (Exception) when (!cancellation.IsCancellationRequested)
            {
                // This moves the request behind the others, which the next run starts with.
                await WaitAsync(request, "The attempt failed. The log of ingestion has the cause.", cancellation);
                throw;
            }
        }
    }

    // A person has one deletion in a destination for each of their ids.
    private static Confirmation Combine(IGrouping<string, DestinationErasure> deletions) => new(
        deletions.Key,
        deletions.All(one => one.FinishedAt is not null) ? deletions.Max(one => one.FinishedAt) : null,
        deletions.Select(one => one.Error).OfType<string>().FirstOrDefault())
    {
        DeletedContacts = deletions.All(one => one.DeletedContacts is null) ? null
            : deletions.Sum(one => one.DeletedContacts),
        KeptContacts = deletions.Max(one => one.KeptContacts),
    };

    private static PrivacyRequest Apply(PrivacyRequest request, ServiceReply<ErasureStatus> reply)
    {
        var isDone = reply.Items.Count > 0 && reply.Items.All(status => status.FinishedAt is not null);
        var caseHold = reply.Items.Select(status => status.CaseHold).MaxBy(hold => hold?.Payments);
        var confirmation = isDone
            ? new Confirmation(reply.Service, reply.Items.Max(status => status.FinishedAt))
            : new Confirmation(reply.Service, null, reply.Error ?? caseHold?.Reason ?? NotErased);
        var deletions = reply.Items.SelectMany(status => status.Destinations ?? []).GroupBy(one => one.Name);
        return request with
        {
            Services = [.. request.Services.Select(one => one.Name == reply.Service ? confirmation : one)],
            Destinations = isDone && reply.Service == PrivacyServices.Profiling
                ? [.. deletions.Select(Combine)]
                : request.Destinations,
            LegalHold = isDone && reply.Service == PrivacyServices.Fraud
                ? reply.Items.Select(status => status.LegalHold).MaxBy(hold => hold?.Payments)
                : request.LegalHold,
            CaseHold = reply is { Service: PrivacyServices.Fraud, Items: not [] } ? caseHold : request.CaseHold,
        };
    }

    private async Task ConfirmErasureAsync(PrivacyRequest request, RequestWork work, CancellationToken cancellation)
    {
        var (reports, next) = (await requests.ReadReportsAsync(request.Id, work, cancellation), request);
        var open = request.Services.Where(service => service.ConfirmedAt is null
            || (service.Name == PrivacyServices.Profiling && request.Destinations.Any(one => one.ConfirmedAt is null)));
        foreach (var name in open.Select(service => service.Name))
        {
            ErasureStatus[] statuses = [.. reports[name]];
            var error = name == PrivacyServices.Fraud && statuses is not []
                ? await EraseWhatFraudKnowsAsync(request, work, statuses, cancellation)
                : null;
            next = Apply(next, new(name, error is null ? statuses : [], error));
        }

        await requests.SaveAsync(next, cancellation);
        if (next.Services.Concat(next.Destinations).Any(one => one.ConfirmedAt is null))
        {
            var hours = next.Services.Any(service => service.Error == NotErased) ? 1 : 24;
            await requests.ResendAsync(request.Id, work, TimeSpan.FromHours(hours), cancellation);
        }
    }

    // Only fraud knows a guest's payment that a checkout sent to it directly, and it may have been down at the request.
    // Returns why fraud could not be asked, or null.
    private async Task<string?> EraseWhatFraudKnowsAsync(
        PrivacyRequest request, RequestWork work, ErasureStatus[] statuses, CancellationToken cancellation)
    {
        foreach (var email in request.CaseHold is null ? work.EmailHashes.Intersect(request.Hashes) : [])
        {
            var (hasGuest, error) = await assessed.HasGuestAsync(email, request.RequestedAt, cancellation);
            if (error is not null)
            {
                return error;
            }

            if (hasGuest)
            {
                var guest = new PersonKey($"guest-{email}") { EmailHash = email };
                await customers.EraseAsync(guest, null, isFollowUp: false, cancellation);
            }
        }

        return statuses.All(one => one.FinishedAt is not null) ? await disputes.EraseAsync(cancellation) : null;
    }

    // Ingestion comes last, so that it accepts no event that another service would drop.
    private async Task ReinstateAsync(PrivacyRequest request, RequestWork work, CancellationToken cancellation)
    {
        if (await reinstatements.PlanAsync(request, work.Ids, cancellation) is not { } plan)
        {
            await WaitAsync(request, "The person's erasure must be completed first.", cancellation);
            return;
        }

        var others = await Task.WhenAll(PrivacyServices.Others.Select(async service =>
            await services.SendAsync<object>(service, Reinstatement.Path, plan, cancellation) is { Error: { } error }
                ? new Confirmation(service, null, error)
                : new Confirmation(service, clock.GetUtcNow())));
        await (others.All(one => one.Error is null)
            ? reinstatements.CompleteAsync(With(new(PrivacyServices.Own, clock.GetUtcNow())), plan, cancellation)
            : requests.SaveAsync(With(new(PrivacyServices.Own, null, "The other services come first.")), cancellation));

        PrivacyRequest With(Confirmation own) => request with { Services = [own, .. others] };
    }

    private Task WaitAsync(PrivacyRequest request, string reason, CancellationToken cancellation) => requests.SaveAsync(
        request with
        {
            Services = [.. request.Services.Select(one => one.ConfirmedAt is null ? one with { Error = reason } : one)],
        },
        cancellation);
}
