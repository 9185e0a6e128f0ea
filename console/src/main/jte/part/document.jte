@import gg.jte.Content
@param String title
@param String version
@param Content body
<!DOCTYPE html>
<html lang="en" data-version="${version}">
<head>
  <meta charset="utf-8">
  <meta name="viewport" content="width=device-width, initial-scale=1">
  <meta name="color-scheme" content="light dark">
  <title>${title} · Trimtab</title>
  <link rel="icon" href="icon.svg?v=${version}">
  <link rel="stylesheet" href="console.css?v=${version}">
  <script src="console.js?v=${version}" defer></script>
</head>
<body>
${body}
</body>
</html>
