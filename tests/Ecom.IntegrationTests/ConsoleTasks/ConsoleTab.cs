using System.Collections.Concurrent;
using Ecom.Cli.Infrastructure;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>
/// A browser tab with the console. Disposing it fails the test if a script failed, a page crashed or a request left the
/// machine.
/// </summary>
public sealed class ConsoleTab : IAsyncDisposable
{
    /// <summary>Long enough for a busy machine. ECOM_TEST_TIMEOUT shortens it while a test is being written.</summary>
    public static readonly int TimeoutMilliseconds =
        int.TryParse(Environment.GetEnvironmentVariable("ECOM_TEST_TIMEOUT"), out var given) ? given : 120_000;

    private const string FindCutContent = """
        () => [document.documentElement, ...document.querySelectorAll(".table")]
            .filter(box => box.scrollWidth > box.clientWidth + 1)
            .map(box => `${box.getAttribute("aria-label") ?? "The page"} is ${box.scrollWidth} pixels wide`)
        """;

    // Charts resize in the next frame, and colours fade when the theme changes.
    private const string FinishRendering = """
        async () => {
            await document.fonts.ready;
            for (let quiet = 0; quiet < 3; quiet++) {
                await new Promise(requestAnimationFrame);
                for (const animation of document.getAnimations()) {
                    if (animation.playState === "running" && isFinite(animation.effect.getComputedTiming().endTime)) {
                        animation.finish();
                        quiet = 0;
                    }
                }
            }
        }
        """;

    // The phone repeats only the rules whose result depends on the width or the theme.
    private const string FindViolations = """
        async isPhone => {
            const runOnly = isPhone
                ? ["color-contrast", "link-in-text-block", "scrollable-region-focusable", "button-name", "link-name"]
                : undefined;
            const options = { runOnly, resultTypes: ["violations"], selectors: false, preload: false, iframes: false };
            return (await axe.run(options)).violations
                .filter(violation => ["serious", "critical"].includes(violation.impact))
                .map(violation => `${violation.id}: ${violation.nodes[0].html}`);
        }
        """;

    private static readonly string _axe = File.ReadAllText(
        Path.Combine(Repository.Root, "tests", "libraries", "node_modules", "axe-core", "axe.min.js"));

    private readonly ConcurrentQueue<string> _faults = [];
    private readonly ConcurrentQueue<string> _pictures = [];
    private readonly TestShop _shop;
    private bool _isReusable;

    private ConsoleTab(TestShop shop, IPage page)
    {
        (_shop, Page) = (shop, page);
        page.Context.WebError += OnError;
        page.Context.Console += OnMessage;
        page.Context.Request += OnRequest;
        page.Dialog += OnQuestion;
    }

    public IPage Page { get; }

    /// <summary>A part of the error messages that do not fail the test.</summary>
    public string? ExpectedFault { get; set; }

    /// <summary>Whether to stay when the page asks about unsaved work.</summary>
    public bool KeepsWork { get; set; }

    /// <summary>The types of the browser's dialogs so far.</summary>
    public ConcurrentQueue<string> Questions { get; } = [];

    /// <summary>The open dialog.</summary>
    public ILocator Dialog => Page.GetByRole(AriaRole.Dialog);

    /// <summary>Opens a tab that is not signed in.</summary>
    public static async Task<ConsoleTab> OpenAsync(TestShop shop, string? locale = null)
    {
        if (locale is not null || !shop.IdlePages.TryPop(out var page))
        {
            var context = await shop.Browser.NewContextAsync(new()
            {
                BaseURL = shop.Console.AbsoluteUri,
                UserAgent = Ecom.Testing.Browser.UserAgent,
                Locale = locale ?? "en-GB",
            });
            context.SetDefaultTimeout(TimeoutMilliseconds);
            page = await context.NewPageAsync();
        }

        await page.SetViewportSizeAsync(1400, 900);
        await page.EmulateMediaAsync(new() { ColorScheme = ColorScheme.Light });
        return new ConsoleTab(shop, page) { _isReusable = locale is null };
    }

    /// <summary>Opens a page and waits until its data has loaded.</summary>
    public async Task GoToAsync(string path)
    {
        await Page.GotoAsync(path);
        await WaitUntilLoadedAsync();
    }

    public async Task WaitUntilLoadedAsync()
    {
        await Page.WaitForFunctionAsync(
            """
            () => document.querySelector("h1") && !document.querySelector("[data-loading], .chart:empty")
            """);
        await Expect(Page.Locator("[data-page-error]")).ToHaveCountAsync(0, new() { Timeout = 1_000 });
    }

    /// <summary>Finds a button of the page, or within a part of it.</summary>
    public ILocator Button(string name, ILocator? within = null) =>
        (within ?? Page.Locator("main")).GetByRole(AriaRole.Button, new() { Name = name, Exact = true });

    public ILocator Link(string name, ILocator? within = null) =>
        (within ?? Page.Locator("main")).GetByRole(AriaRole.Link, new() { Name = name, Exact = true });

    public ILocator Figure(string title) => Page.GetByRole(AriaRole.Group, new() { Name = title, Exact = true });

    public ILocator Card(string title) => Page.GetByRole(AriaRole.Region, new() { Name = title, Exact = true });

    public ILocator Row(string text) => Page.Locator("tbody tr").Filter(new() { HasText = text });

    /// <summary>Types into the field whose label starts with a text, and leaves the field.</summary>
    public async Task FillAsync(string label, string value, ILocator? within = null)
    {
        var field = (within ?? Page.Locator("main"))
            .GetByLabel(new System.Text.RegularExpressions.Regex($"^{label}"))
            .And(Page.Locator("input, textarea")).First;
        await field.FillAsync(value);
        await field.BlurAsync();
    }

    /// <summary>Types a text that only one product matches into a product field, and selects that product.</summary>
    public async Task PickProductAsync(string text, ILocator? field = null)
    {
        await (field ?? Dialog.GetByPlaceholder("Name or id")).FillAsync(text);

        // The list first shows any products. A click on one of them is lost when the matches replace it.
        var matches = Page.Locator(".mud-popover-open .mud-list-item");
        await Expect(matches).ToHaveCountAsync(1);
        await matches.ClickAsync();
    }

    public async Task OpenProductTabAsync(string name)
    {
        var link = Link(name, Page.Locator("nav[aria-label=Product]"));
        await link.ClickAsync();
        await Expect(link).ToHaveAttributeAsync("aria-current", "page");
    }

    /// <summary>Submits the open dialog and waits until it closes.</summary>
    public async Task SubmitAsync()
    {
        await Dialog.Locator("[type=submit]").ClickAsync();
        await Expect(Dialog).ToHaveCountAsync(0);
    }

    /// <summary>Waits until a text is visible.</summary>
    public Task SeeAsync(string text, ILocator? within = null) =>
        Expect((within ?? Page.Locator("body")).GetByText(text).Filter(new() { Visible = true }).First)
            .ToBeVisibleAsync();

    /// <summary>Waits until an action has reported its outcome. The message may have faded since.</summary>
    public Task SeeToastAsync(string text) => Expect(Page.Locator(".toast")).ToContainTextAsync(text);

    /// <summary>Presses a button and returns the text of the file that it downloads.</summary>
    public async Task<string> DownloadAsync(ILocator button)
    {
        var download = await Page.RunAndWaitForDownloadAsync(() => button.ClickAsync());
        return await File.ReadAllTextAsync(await download.PathAsync());
    }

    /// <summary>
    /// Checks the page at 1,400 pixels in the light theme and at 390 in the dark one: nothing is cut off, and axe finds
    /// nothing serious.
    /// </summary>
    public async Task CheckLayoutAsync(string name)
    {
        await WaitUntilLoadedAsync();
        if (await Page.EvaluateAsync<bool>("!window.axe"))
        {
            await Page.EvaluateAsync($"{_axe};0");
        }

        var faults = new List<string>();
        foreach (var (width, scheme) in new[] { (390, ColorScheme.Dark), (1400, ColorScheme.Light) })
        {
            await Page.SetViewportSizeAsync(width, 900);
            await Page.EmulateMediaAsync(new() { ColorScheme = scheme });
            await Page.EvaluateAsync(FinishRendering);
            await SaveScreenshotAsync($"{name}-{width}");
            var cut = await Page.EvaluateAsync<string[]>(FindCutContent);
            var violations = await Page.EvaluateAsync<string[]>(FindViolations, width == 390);
            faults.AddRange(cut.Concat(violations).Select(fault => $"{width}: {fault}"));
        }

        Assert.True(faults.Count == 0, $"{name}:\n{string.Join('\n', faults)}");
    }

    public async ValueTask DisposeAsync()
    {
        var hasCrashed = await Page.Locator("[data-page-error]").CountAsync() > 0;
        await SaveScreenshotAsync($"last{new Uri(Page.Url).AbsolutePath.Replace('/', '-')}");
        string[] faults = [.. _faults.Where(fault =>
            ExpectedFault is null || !fault.Contains(ExpectedFault, StringComparison.Ordinal))];
        await ReleaseAsync();
        Assert.False(hasCrashed, "The page failed. The console's log has the cause.");
        Assert.True(faults.Length == 0, string.Join('\n', faults));
    }

    // A page is used again if cookies are all that the test has left in it.
    private async Task ReleaseAsync()
    {
        var context = Page.Context;
        context.WebError -= OnError;
        context.Console -= OnMessage;
        context.Request -= OnRequest;
        Page.Dialog -= OnQuestion;
        if (_isReusable && context.Pages.Count == 1 && _shop.Console.IsBaseOf(new Uri(Page.Url))
            && await IsStorageEmptyAsync())
        {
            // Unlike about:blank, an address of the console keeps the page's process with its compiled scripts.
            await Page.GotoAsync("/health/live");
            await context.ClearCookiesAsync();
            _shop.IdlePages.Push(Page);
        }
        else
        {
            await context.DisposeAsync();
        }
    }

    // Unlike a plain evaluation, this survives a navigation that is under way.
    private async Task<bool> IsStorageEmptyAsync()
    {
        var entries = await Page.WaitForFunctionAsync("() => String(localStorage.length + sessionStorage.length)");
        return await entries.JsonValueAsync<string>() == "0";
    }

    private void OnQuestion(object? sender, IDialog question)
    {
        _ = KeepsWork ? question.DismissAsync() : question.AcceptAsync();
        Questions.Enqueue(question.Type);
    }

    private void OnError(object? sender, IWebError error) => _faults.Enqueue(error.Error);

    private void OnMessage(object? sender, IConsoleMessage message)
    {
        if (message.Type == "error" && !IsProductPicture(message.Location))
        {
            _faults.Enqueue($"{message.Text} ({message.Location})");
        }
    }

    private bool IsProductPicture(string location) =>
        _pictures.Any(url => location.StartsWith(url, StringComparison.Ordinal));

    private void OnRequest(object? sender, IRequest request)
    {
        // These pages show pictures from the catalogue's addresses, which this browser cannot resolve.
        if (request.ResourceType == "image"
            && new Uri(Page.Url).Segments is [_, "recommendations"] or [_, "products/", _])
        {
            _pictures.Enqueue(request.Url);
        }
        else if (new Uri(request.Url) is { Scheme: "http" or "https", IsLoopback: false })
        {
            _faults.Enqueue($"A request left the machine: {request.Url}");
        }
    }

    private Task SaveScreenshotAsync(string name) => Environment.GetEnvironmentVariable("ECOM_TEST_SCREENSHOTS") is null
        ? Task.CompletedTask
        : Page.ScreenshotAsync(new()
        {
            Path = Path.Combine(Repository.Root, "artifacts", "screenshots", $"{name}.png"),
            FullPage = true,
            Animations = ScreenshotAnimations.Disabled,
        });
}
