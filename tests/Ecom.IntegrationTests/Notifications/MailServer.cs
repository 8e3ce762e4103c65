using System.Buffers;
using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using Ecom.Testing.Infrastructure;
using MimeKit;
using SmtpServer;
using SmtpServer.Authentication;
using SmtpServer.ComponentModel;
using SmtpServer.Mail;
using SmtpServer.Protocol;
using SmtpServer.Storage;

namespace Ecom.IntegrationTests.Notifications;

/// <summary>An SMTP server on loopback that requires TLS and a password.</summary>
internal sealed class MailServer : IMessageStore, IUserAuthenticator, IMailboxFilter, IAsyncDisposable
{
    public const string Password = "the-smtp-password";
    private const string UnknownMailbox = "unknown@shop.example";

    private readonly TestCertificate _certificate = new();
    private readonly IPEndPoint _address = FindFreeAddress();
    private SmtpServer.SmtpServer? _server;
    private Task _running = Task.CompletedTask;

    public ConcurrentQueue<MimeMessage> Received { get; } = [];

    public Dictionary<string, string> GetSettings() => new()
    {
        ["Console:Mail:Host"] = $"{_address.Address}",
        ["Console:Mail:Port"] = $"{_address.Port}",
        ["Console:Mail:User"] = "ecom",
        ["Console:Mail:Password"] = Password,
        ["Console:Mail:From"] = "Ecom <ecom@shop.example>",
        ["Console:Mail:CaFile"] = _certificate.CaFile,
    };

    public MimeMessage[] To(string email) => [.. Received.Where(mail => mail.To.Mailboxes.Single().Address == email)];

    public void Start(bool tlsOnConnect = false)
    {
        var certificate = X509Certificate2.CreateFromPemFile(_certificate.CertificateFile, _certificate.KeyFile);
        var options = new SmtpServerOptionsBuilder().ServerName("localhost").Endpoint(endpoint =>
            endpoint.Endpoint(_address).IsSecure(tlsOnConnect).AuthenticationRequired().Certificate(certificate));
        var services = new ServiceProvider();
        services.Add((IMessageStore)this);
        services.Add((IUserAuthenticator)this);
        services.Add((IMailboxFilter)this);
        _server = new SmtpServer.SmtpServer(options.Build(), services);
        _running = _server.StartAsync(CancellationToken.None);
    }

    public async Task<SmtpResponse> SaveAsync(
        ISessionContext context,
        IMessageTransaction transaction,
        ReadOnlySequence<byte> buffer,
        CancellationToken cancellationToken)
    {
        Received.Enqueue(await MimeMessage.LoadAsync(new MemoryStream(buffer.ToArray()), cancellationToken));
        return SmtpResponse.Ok;
    }

    public Task<bool> AuthenticateAsync(
        ISessionContext context, string user, string password, CancellationToken cancellationToken) =>
        Task.FromResult(password == Password);

    public Task<bool> CanAcceptFromAsync(
        ISessionContext context, IMailbox from, int size, CancellationToken cancellationToken) => Task.FromResult(true);

    public Task<bool> CanDeliverToAsync(
        ISessionContext context, IMailbox to, IMailbox from, CancellationToken cancellationToken) =>
        Task.FromResult($"{to.User}@{to.Host}" != UnknownMailbox);

    public async ValueTask DisposeAsync()
    {
        _server?.Shutdown();
        await _running;
        _certificate.Dispose();
    }

    private static IPEndPoint FindFreeAddress()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return (IPEndPoint)listener.LocalEndpoint;
    }
}
